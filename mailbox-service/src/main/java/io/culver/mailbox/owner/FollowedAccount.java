package io.culver.mailbox.owner;

import io.culver.mailbox.codec.StoredOutline;
import io.culver.mailbox.domain.FollowedOutline;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.OutlinedHead;
import io.culver.model.AccountId;
import io.culver.model.MailException;
import java.util.Optional;

/**
 * An account at a standby, without its messages. Immutable.
 *
 * @param isRough as {@link FollowedOutline} defines it
 */
record FollowedAccount(OutlinedAccount outlined, boolean isRough) {
    static FollowedAccount exact(OutlinedAccount outlined) {
        return new FollowedAccount(outlined, false);
    }

    /** Absent unless the log is open and has an intact rough outline of its last entry. */
    static Optional<FollowedAccount> rough(AccountId account, OutlinedHead read) {
        Head head = read.head();
        try {
            return read.outline()
                    .filter(_ -> head.isOpen())
                    .flatMap(it -> StoredOutline.decodeRough(it, account))
                    .filter(it -> it.isAt(head.seq(), head.hash()))
                    .map(it -> new OutlinedAccount(it.outline(), head, it.tailOctets(), it.marks()))
                    .map(it -> new FollowedAccount(it, true));
        } catch (MailException _) {
            return Optional.empty(); // the account is loaded instead
        }
    }

    FollowedOutline outline() {
        return new FollowedOutline(outlined.outline(), isRough);
    }

    /** As {@link OutlinedAccount#base}. */
    LoadedAccount base() {
        return outlined.base();
    }
}
