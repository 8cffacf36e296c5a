package io.culver.node.admin.mailbox;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.MailboxState;
import io.culver.model.LoginName;
import io.culver.model.MailboxName;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.audit.IdentityTargets;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * A way to an account's mail that is revoked by its key: the caller may not see its holder's name,
 * or it is in an identity of JMAP.
 *
 * @param mailbox of a share
 * @param field of an identity, such as {@code Bcc: eve@example.net}. Without both, it is the right
 *     to send
 */
public record KeyedRight(String key, Optional<MailboxName> mailbox, Optional<String> field) {
    /** Each with what revokes it. */
    static Map<KeyedRight, Runnable> allOf(LoginName account, Call<MailboxTopic> on) {
        var own = new Mailboxes(on, account);
        AccountState state = own.current();
        MailboxTopic topic = on.topic();
        Predicate<LoginName> isHidden =
                it -> !on.caller().owns(own.account()) && !topic.access().has(on.caller(), it);
        Map<KeyedRight, Runnable> all = new LinkedHashMap<>();
        for (IdentityTargets.Target it : IdentityTargets.revocable(state)) {
            all.put(
                    new KeyedRight(
                            key(it.identity() + it.property()),
                            Optional.empty(),
                            Optional.of(it.text())),
                    () -> own.change(it.removal(state)));
        }
        for (LoginName user :
                topic.delegates().given(own.account()).stream().filter(isHidden).toList()) {
            var change = ChangeSender.removal(account, user);
            all.put(
                    new KeyedRight(
                            key(own.account() + " " + user), Optional.empty(), Optional.empty()),
                    () -> change.run(on));
        }
        Function<MailboxState, List<Share>> lister = Share.lister(on);
        for (MailboxState mailbox : state.mailboxes()) {
            for (Share it : lister.apply(mailbox)) {
                if (!it.negative() && isHidden.test(it.with().name())) {
                    var change = ShareMailbox.removal(account, mailbox.name(), it.with());
                    all.put(
                            new KeyedRight(
                                    key(mailbox.id() + " " + it.with()),
                                    Optional.of(mailbox.name()),
                                    Optional.empty()),
                            () -> change.run(on));
                }
            }
        }
        return all;
    }

    private static String key(String right) {
        return UUID.nameUUIDFromBytes(right.getBytes(StandardCharsets.UTF_8))
                .toString()
                .substring(0, 8);
    }

    String line() {
        return field.map(it -> "an identity has " + it)
                        .or(() -> mailbox.map(it -> it + " is shared beyond your domains"))
                        .orElse("somebody beyond your domains may send")
                + "; key "
                + key;
    }
}
