package io.culver.node.past.history;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.limits.MailboxLimit;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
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

    /** Fails with {@code LIMIT} if there is no room for all scripts, or a name is too long. */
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
                    MailError.LIMIT, "The account has no room for all former Sieve scripts");
        }
        return lost.entrySet().stream()
                .<Request>map(it ->
                        new Request.SetMetadata(
                                Optional.empty(),
                                present.put(below(into, it.getKey()), it.getValue())))
                .toList();
    }

    private static ScriptName below(MailboxName into, ScriptName name) {
        try {
            return new ScriptName(into.value() + MailboxName.SEPARATOR + name);
        } catch (IllegalArgumentException _) {
            throw MailboxLimit.MAILBOX_NAME.refusal();
        }
    }
}
