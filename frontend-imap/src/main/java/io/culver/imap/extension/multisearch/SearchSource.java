package io.culver.imap.extension.multisearch;

import io.culver.imap.protocol.Subtrees;
import io.culver.imap.store.MailboxNamespace;
import io.culver.imap.wire.ArgumentReader;
import io.culver.model.ListedMailbox;
import io.culver.model.MailboxName;
import io.culver.model.NameForm;
import java.util.List;

/**
 * The mailboxes that ESEARCH searches: {@code filter-mailboxes} RFC 5465 §6, RFC 7377 §2.2. All
 * personal mailboxes are inboxes, as mail may be delivered to any. RFC 5465 §6.3
 *
 * @param named the arguments of SUBTREE, SUBTREE-ONE and MAILBOXES; empty for the others
 */
record SearchSource(Kind kind, Subtrees named) {

    static final SearchSource SELECTED =
            new SearchSource(Kind.SELECTED, new Subtrees(List.of(), NameForm.STANDARD));

    enum Kind {
        SELECTED,
        INBOXES,
        PERSONAL,
        SUBSCRIBED,
        SUBTREE,
        SUBTREE_ONE,
        MAILBOXES;

        private boolean names() {
            return compareTo(SUBTREE) >= 0;
        }
    }

    static SearchSource parse(ArgumentReader in) {
        for (Kind kind : Kind.values()) {
            if (in.acceptKeyword(kind.name().replace('_', '-'))) {
                return kind.names()
                        ? new SearchSource(kind, new Subtrees(names(in.space()), in.names()))
                        : new SearchSource(kind, SELECTED.named);
            }
        }
        throw in.error(
                "selected, inboxes, personal, subscribed, subtree, subtree-one or mailboxes");
    }

    /** {@code one-or-more-mailbox = mailbox / many-mailboxes} */
    private static List<MailboxName> names(ArgumentReader in) {
        if (!in.isNext('(')) {
            return List.of(in.mailbox());
        }
        List<MailboxName> names = in.list(in::mailbox);
        if (names.isEmpty()) {
            throw in.error("mailbox");
        }
        return names;
    }

    /**
     * Whether this source includes the mailbox. For SELECTED the result is always false: the caller
     * must check whether the mailbox is selected.
     */
    boolean contains(ListedMailbox mailbox) {
        MailboxName name = mailbox.name();
        return switch (kind) {
            case SELECTED -> false;
            case INBOXES, PERSONAL -> MailboxNamespace.of(name) == MailboxNamespace.PERSONAL;
            case SUBSCRIBED -> mailbox.isSubscribed();
            case MAILBOXES -> named.contain(name, 0);
            case SUBTREE -> named.contain(name);
            case SUBTREE_ONE -> named.contain(name, 1);
        };
    }

    /** Whether this source may include mailboxes of another account, which are below this name. */
    boolean mayConcern(MailboxName root) {
        return switch (kind) {
            case INBOXES, PERSONAL -> false;
            case SELECTED, SUBSCRIBED -> true;
            case MAILBOXES, SUBTREE, SUBTREE_ONE -> named.mayContainAnyOf(root);
        };
    }
}
