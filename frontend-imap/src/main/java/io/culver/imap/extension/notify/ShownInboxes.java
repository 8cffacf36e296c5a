package io.culver.imap.extension.notify;

import io.culver.imap.base.ListPattern;
import io.culver.imap.base.MailboxTree;
import io.culver.imap.protocol.State;
import io.culver.model.ListedMailbox;
import io.culver.model.MailboxName;
import io.culver.model.NameForm;
import io.culver.model.Optionals;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Describes inboxes whose shown children are not the stored ones, as with the prefix {@code
 * INBOX.}. The news of an account cannot tell whether they have any, so the mailboxes are listed,
 * at most once for each inbox.
 */
final class ShownInboxes {
    private final State.LoggedIn state;
    private final NameForm form;

    /** By the shown name of the inbox. */
    private final Map<String, MailboxTree> trees = new HashMap<>();

    ShownInboxes(State.LoggedIn state) {
        this.state = state;
        this.form = state.session().names();
    }

    /** The shown parent of a mailbox, if that is such an inbox. */
    Optional<ListedMailbox> above(MailboxName name) {
        return form.parent(form.toShown(name))
                .filter(this::isSuchInbox)
                .flatMap(it -> tree(it).find(it))
                .flatMap(MailboxTree.Node::listed);
    }

    private boolean isSuchInbox(String shown) {
        return Optionals.ifValid(() -> form.hasOtherChildren(form.toStored(shown))).orElse(false);
    }

    /**
     * The notification about such an inbox; empty for other mailboxes, and if the user cannot see
     * it.
     */
    Optional<ListNotification> describe(MailboxName name, Optional<MailboxName> old) {
        return form.hasOtherChildren(name)
                ? tree(form.toShown(name))
                        .find(form.toShown(name))
                        .flatMap(node ->
                                node.listed()
                                        .map(it ->
                                                new ListNotification(
                                                        it,
                                                        node.exists(),
                                                        tree(node.name()).hasChildren(node),
                                                        old)))
                : Optional.empty();
    }

    private MailboxTree tree(String inbox) {
        return trees.computeIfAbsent(
                inbox, _ -> MailboxTree.of(state, List.of(new ListPattern(inbox))));
    }
}
