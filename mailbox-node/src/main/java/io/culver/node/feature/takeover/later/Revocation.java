package io.culver.node.feature.takeover.later;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.OpenCommit;
import io.culver.mailbox.domain.Request;
import io.culver.model.AccessControlList;
import io.culver.model.AclEntry;
import io.culver.model.MailboxId;
import io.culver.model.Rights;
import io.culver.model.RightsChange;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Rights on a mailbox that were taken away: removed from an entry, or added to a negative one. */
public record Revocation(MailboxId mailbox, AclEntry taken) {

    public static List<Revocation> between(MailboxState before, AccessControlList after) {
        return Stream.concat(beyond(before.acl(), after, false), beyond(after, before.acl(), true))
                .sorted(Comparator.comparing(AclEntry::name))
                .map(it -> new Revocation(before.id(), it))
                .toList();
    }

    /** The rights in one list that the other lacks. */
    public static Stream<AclEntry> beyond(
            AccessControlList one, AccessControlList other, boolean isNegative) {
        return one.entries().stream()
                .filter(it -> it.isNegative() == isNegative)
                .map(it -> minus(it, other))
                .filter(it -> !it.rights().isEmpty());
    }

    private static AclEntry minus(AclEntry entry, AccessControlList other) {
        Rights rest = entry.rights().minus(other.rightsIn(entry.identifier(), entry.isNegative()));
        return new AclEntry(entry.identifier(), entry.isNegative(), rest);
    }

    /**
     * Absent if the mailbox is gone, or the request would replace the entry of another user of that
     * name.
     */
    public Optional<Request> in(AccountState state) {
        RightsChange change =
                taken.isNegative()
                        ? new RightsChange.Add(taken.rights())
                        : new RightsChange.Remove(taken.rights());
        return state.mailbox(mailbox)
                .filter(it -> it.acl().entries().stream().noneMatch(this::isOfNamesake))
                .map(it ->
                        new Request.SetAcl(
                                it.name(), taken.identifier(), taken.isNegative(), change));
    }

    private boolean isOfNamesake(AclEntry entry) {
        return entry.name().equals(taken.name()) && !entry.identifier().equals(taken.identifier());
    }

    public void addTo(OpenCommit commit) {
        in(commit.state()).ifPresent(commit::addRescued);
    }

    public String words(AccountState state) {
        return "%s loses the rights %s on %s"
                .formatted(
                        taken.identifier().name(),
                        taken.rights(),
                        state.requireMailbox(mailbox).name());
    }
}
