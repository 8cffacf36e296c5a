package io.culver.imap.base;

import io.culver.imap.store.MailboxNamespace;
import io.culver.model.MailboxBranch;
import io.culver.model.MailboxName;
import io.culver.model.NameForm;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the branches of the hierarchy that patterns can match. Programs send a LIST for each
 * folder, which must not read all the others.
 */
final class PatternBranches {
    private PatternBranches() {}

    /** Empty if all mailboxes are needed. */
    static List<MailboxBranch> of(
            List<ListPattern> patterns, NameForm form, boolean needsAllBelow) {
        Set<MailboxBranch> branches = new LinkedHashSet<>();
        for (ListPattern pattern : patterns) {
            boolean isOneName = pattern.literal().equals(pattern.text());
            boolean isWhole = needsAllBelow || !isOneName;
            Optional<MailboxName> top =
                    (isOneName ? Optional.of(pattern.text()) : form.parent(pattern.literal()))
                            .flatMap(it -> stored(it, form));
            if (top.isEmpty()
                    || isNamespace(top.get())
                    || (isWhole && form.hasOtherChildren(top.get()))) {
                return List.of();
            }
            branches.add(new MailboxBranch(top, isWhole));
            if (form.hasOtherChildren(top.get())) {
                // Another user's INBOX is shown at their level, to which one can subscribe, too.
                top.get()
                        .parent()
                        .ifPresent(it -> branches.add(new MailboxBranch(Optional.of(it), false)));
            }
        }
        return List.copyOf(branches);
    }

    /** Empty for a level that only the form has, such as its prefix. */
    private static Optional<MailboxName> stored(String shown, NameForm form) {
        try {
            return Optional.of(form.toStored(shown))
                    .filter(it -> form.toShown(it).equalsIgnoreCase(shown));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /** A whole list has the mailboxes of all owners, without a call for each. */
    private static boolean isNamespace(MailboxName name) {
        return name.parent().isEmpty() && MailboxNamespace.of(name) != MailboxNamespace.PERSONAL;
    }
}
