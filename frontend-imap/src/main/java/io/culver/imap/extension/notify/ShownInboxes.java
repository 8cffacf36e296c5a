package io.culver.imap.extension.notify;

import io.culver.imap.base.MailboxTree;
import io.culver.imap.protocol.State;
import io.culver.model.ListedMailbox;
import io.culver.model.MailboxName;
import io.culver.model.NameForm;
import java.util.Optional;

/**
 * Describes inboxes whose shown children are not the stored ones, as with the prefix {@code
 * INBOX.}. The news of an account cannot tell whether they have any, so all mailboxes are listed,
 * at most once.
 */
final class ShownInboxes {
    private final State.LoggedIn state;
    private final NameForm form;
    private Optional<MailboxTree> tree = Optional.empty();

    ShownInboxes(State.LoggedIn state) {
        this.state = state;
        this.form = state.session().names();
    }

    /** The shown parent of a mailbox, if that is such an inbox. */
    Optional<ListedMailbox> above(MailboxName name) {
        return form.parent(form.toShown(name))
                .filter(this::isSuchInbox)
                .flatMap(it -> tree().find(it))
                .flatMap(MailboxTree.Node::listed);
    }

    private boolean isSuchInbox(String shown) {
        try {
            return form.hasOtherChildren(form.toStored(shown));
        } catch (IllegalArgumentException onlyLevel) {
            return false;
        }
    }

    /**
     * The notification about such an inbox; empty for other mailboxes, and if the user cannot see
     * it.
     */
    Optional<ListNotification> describe(MailboxName name, Optional<MailboxName> old) {
        return form.hasOtherChildren(name)
                ? tree().find(form.toShown(name))
                        .flatMap(node ->
                                node.listed()
                                        .map(it ->
                                                new ListNotification(
                                                        it,
                                                        node.exists(),
                                                        tree().hasChildren(node),
                                                        old)))
                : Optional.empty();
    }

    private MailboxTree tree() {
        if (tree.isEmpty()) {
            tree = Optional.of(MailboxTree.of(state));
        }
        return tree.get();
    }
}
