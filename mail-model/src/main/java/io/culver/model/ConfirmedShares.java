package io.culver.model;

import java.util.Map;
import java.util.Set;

/**
 * The entries that still give a guest rights in an account whose shares are paused.
 *
 * @param nextMailbox from this id on, mailboxes are those that the guest's request creates
 */
public record ConfirmedShares(Map<MailboxId, Set<AclEntry>> entries, long nextMailbox) {
    public ConfirmedShares {
        entries = Map.copyOf(entries);
    }

    /** The list without its paused entries. Negative ones are never paused. */
    AccessControlList inForce(MailboxId mailbox, AccessControlList acl) {
        Set<AclEntry> confirmed = entries.getOrDefault(mailbox, Set.of());
        return mailbox.value() >= nextMailbox
                ? acl
                : new AccessControlList(
                        acl.entries().stream()
                                .filter(it -> it.isNegative() || confirmed.contains(it))
                                .toList());
    }
}
