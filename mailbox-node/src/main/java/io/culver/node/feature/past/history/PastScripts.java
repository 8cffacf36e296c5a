package io.culver.node.feature.past.history;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.limits.MailboxLimit;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.model.email.HashedState;
import io.culver.model.sieve.ScriptName;
import io.culver.model.sieve.UserScripts;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Restores Sieve scripts as mailboxes are restored: {@code work} becomes {@code FOLDER/work}, which
 * is not active. Scripts that have not changed since are left out.
 */
final class PastScripts {
    private PastScripts() {}

    /** Fails with {@code LIMIT} if there is no room for all scripts. */
    static List<Request> requests(AccountState then, AccountState now, MailboxName into) {
        UserScripts present = UserScripts.of(now.annotations().values());
        Map<ScriptName, String> lost =
                new TreeMap<>(UserScripts.of(then.annotations().values()).texts());
        lost.entrySet().removeAll(present.texts().entrySet());
        // An interrupted run has restored these.
        lost.entrySet()
                .removeIf(
                        it -> it.getValue().equals(present.texts().get(below(into, it.getKey()))));
        if (!lost.isEmpty() && present.texts().size() + lost.size() > UserScripts.MAX) {
            throw new MailException(
                    MailError.LIMIT,
                    "The account has no room for all former Sieve scripts: delete some, or give --mailbox");
        }
        return lost.entrySet().stream()
                .<Request>map(it ->
                        new Request.SetMetadata(
                                Optional.empty(),
                                present.put(below(into, it.getKey()), it.getValue())))
                .toList();
    }

    /**
     * A name that is too long ends with its hash, as it must not keep the mail from being restored.
     */
    private static ScriptName below(MailboxName into, ScriptName name) {
        String whole = into.value() + MailboxName.SEPARATOR + name;
        if (whole.codePointCount(0, whole.length()) > ScriptName.MAX_LENGTH) {
            String hash = "-" + HashedState.hash(whole);
            whole =
                    whole.substring(
                                    0,
                                    whole.offsetByCodePoints(
                                            0, ScriptName.MAX_LENGTH - hash.length()))
                            + hash;
        }
        try {
            return new ScriptName(whole);
        } catch (IllegalArgumentException _) {
            throw MailboxLimit.MAILBOX_NAME.refusal();
        }
    }
}
