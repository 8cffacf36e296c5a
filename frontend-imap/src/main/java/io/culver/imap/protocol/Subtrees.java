package io.culver.imap.protocol;

import io.culver.model.MailboxName;
import io.culver.model.NameForm;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Mailboxes with those that the client sees below them. RFC 5465 §6.5 */
public final class Subtrees {
    private final NameForm form;
    private final Set<String> tops;

    public Subtrees(Collection<MailboxName> tops, NameForm form) {
        this.form = form;
        this.tops = tops.stream().map(form::toShown).collect(Collectors.toUnmodifiableSet());
    }

    /** Whether the mailbox is a top, or at most {@code depth} levels below one. */
    public boolean contain(MailboxName mailbox, int depth) {
        Optional<String> name = Optional.of(form.toShown(mailbox));
        for (int level = 0; level <= depth && name.isPresent(); level++) {
            if (tops.contains(name.get())) {
                return true;
            }
            name = form.parent(name.get());
        }
        return false;
    }

    /** Whether any mailbox at or below this name can be a top, or below one. */
    public boolean mayContainAnyOf(MailboxName root) {
        String shown = form.toShown(root);
        return contain(root) || tops.stream().anyMatch(it -> it.startsWith(shown));
    }

    /** Whether the mailbox is a top, or anywhere below one. */
    public boolean contain(MailboxName mailbox) {
        return contain(mailbox, Integer.MAX_VALUE);
    }
}
