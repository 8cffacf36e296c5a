package io.culver.imap.extension.notify;

import io.culver.imap.protocol.Subtrees;
import io.culver.model.ListedMailbox;
import io.culver.model.MailboxName;
import java.util.Set;

/** Selects mailboxes by name or subscription. RFC 5465 §6.2 to §6.6 */
sealed interface MailboxFilter {

    boolean includes(ListedMailbox mailbox);

    /** {@code "personal"} and {@code "inboxes"}: mail may arrive in any mailbox. RFC 5465 §6.3 */
    record All() implements MailboxFilter {
        @Override
        public boolean includes(ListedMailbox mailbox) {
            return true;
        }
    }

    /** {@code "subscribed"} */
    record Subscribed() implements MailboxFilter {
        @Override
        public boolean includes(ListedMailbox mailbox) {
            return mailbox.isSubscribed();
        }
    }

    /** {@code "subtree" SP one-or-more-mailbox} */
    record Subtree(Set<MailboxName> tops, Subtrees shown) implements MailboxFilter {
        public Subtree {
            tops = Set.copyOf(tops);
        }

        @Override
        public boolean includes(ListedMailbox mailbox) {
            return shown.contain(mailbox.name());
        }
    }

    /** {@code "mailboxes" SP one-or-more-mailbox} */
    record Named(Set<MailboxName> names) implements MailboxFilter {
        public Named {
            names = Set.copyOf(names);
        }

        @Override
        public boolean includes(ListedMailbox mailbox) {
            return names.contains(mailbox.name());
        }
    }
}
