package io.culver.node.feature.past;

import io.culver.mailbox.domain.AccountState;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Caller;
import io.culver.node.frame.api.Right;
import java.util.Optional;
import java.util.stream.Stream;

/** Keeps support from reading mail by restoring it into a mailbox that is shared with them. */
final class SharedTargets {
    private SharedTargets() {}

    /**
     * Fails with {@code PERMISSION_DENIED} if others could read mail at or below this name, unless
     * the caller may read it anyway.
     */
    static void requirePrivate(MailboxName into, AccountId account, Call<PastTopic> on) {
        Caller caller = on.caller();
        if (caller.owns(account) || caller.rights().contains(Right.CONTENT)) {
            return;
        }
        AccountState now = on.topic().owners().owner(account).currentOutline();
        Optional<MailboxName> nearest = Optional.of(into);
        while (nearest.isPresent() && now.mailbox(nearest.get()).isEmpty()) {
            nearest = nearest.get().parent();
        }
        boolean isShared =
                Stream.concat(
                                nearest.flatMap(now::mailbox).stream(),
                                now.mailboxes().stream().filter(it -> it.name().isBelow(into)))
                        .anyMatch(it -> !it.acl().isEmpty());
        if (isShared) {
            throw new MailException(
                    MailError.PERMISSION_DENIED,
                    "arguments.into: others could read the mail there; that needs the right content");
        }
    }
}
