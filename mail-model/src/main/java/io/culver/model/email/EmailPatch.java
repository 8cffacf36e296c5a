package io.culver.model.email;

import io.culver.model.EmailId;
import io.culver.model.Flag;
import io.culver.model.MailboxId;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** What becomes of one email. RFC 8621 §4.6 */
public record EmailPatch(
        EmailId id, boolean destroys, Members<Flag> keywords, Members<MailboxId> mailboxes) {
    /** A change of a set. */
    public record Members<T>(boolean replaces, Set<T> added, Set<T> removed) {
        public static <T> Members<T> unchanged() {
            return new Members<>(false, Set.of(), Set.of());
        }

        public Set<T> applyTo(Collection<T> before) {
            Set<T> after = new HashSet<>(replaces ? List.of() : before);
            after.removeAll(removed);
            after.addAll(added);
            return after;
        }

        public boolean concerns(T member) {
            return replaces || added.contains(member) || removed.contains(member);
        }
    }

    public static EmailPatch destroying(EmailId id) {
        return new EmailPatch(id, true, Members.unchanged(), Members.unchanged());
    }
}
