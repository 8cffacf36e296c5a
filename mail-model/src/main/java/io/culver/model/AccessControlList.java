package io.culver.model;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The rights of other users on a mailbox. The owner has all rights, and no entry. RFC 4314 §2
 *
 * @param entries none is without rights, and none has the same name as another
 */
public record AccessControlList(List<AclEntry> entries) {
    public static final AccessControlList NONE = new AccessControlList(List.of());

    public AccessControlList {
        entries = List.copyOf(entries);
    }

    public boolean isEmpty() {
        return entries.isEmpty();
    }

    /** The rights of all entries that concern the user, without those of negative ones. */
    public Rights rightsOf(Actor actor) {
        return switch (actor) {
            case Actor.Owner _ -> Rights.ALL;
            case Actor.Guest guest -> sum(guest, false).minus(sum(guest, true));
        };
    }

    /** The same for the list of this mailbox, without the entries that are paused. */
    public Rights rightsOf(Actor actor, MailboxId mailbox) {
        AccessControlList inForce =
                actor instanceof Actor.Guest guest
                        ? guest.confirmed().map(it -> it.inForce(mailbox, this)).orElse(this)
                        : this;
        return inForce.rightsOf(actor);
    }

    private Rights sum(Actor.Guest guest, boolean isNegative) {
        return entries.stream()
                .filter(it -> it.isNegative() == isNegative && concerns(it, guest))
                .map(AclEntry::rights)
                .reduce(Rights.NONE, Rights::plus);
    }

    /** A user with unknown groups may be in each group that is denied something. */
    private static boolean concerns(AclEntry entry, Actor.Guest guest) {
        return entry.identifier().includes(guest)
                || entry.deniedName().filter(guest.names()::contains).isPresent()
                || (entry.isNegative()
                        && entry.identifier() instanceof AclIdentifier.Group
                        && guest.groups().contains(GroupName.UNKNOWN));
    }

    /** The groups that entries concern. */
    public List<GroupName> groups() {
        return entries.stream()
                .map(AclEntry::identifier)
                .filter(AclIdentifier.Group.class::isInstance)
                .map(it -> ((AclIdentifier.Group) it).group())
                .toList();
    }

    /** The rights in the entry with this identifier; none if it was another user's name. */
    public Rights rightsIn(AclIdentifier identifier, boolean isNegative) {
        return entries.stream()
                .filter(it -> it.isNegative() == isNegative && it.identifier().equals(identifier))
                .map(AclEntry::rights)
                .findFirst()
                .orElse(Rights.NONE);
    }

    /**
     * The identifier of the entry that a change for this one concerns. A name that nobody has any
     * more still stands for the user who got rights under it.
     */
    public AclIdentifier identifierFor(AclIdentifier named, boolean isNegative) {
        List<AclIdentifier> existing =
                entries.stream()
                        .filter(it -> it.isNegative() == isNegative)
                        .map(AclEntry::identifier)
                        .toList();
        AclIdentifier spelled = named.spelledAsIn(existing);
        boolean isNobody =
                !isNegative
                        && spelled instanceof AclIdentifier.User user
                        && user.account().isEmpty();
        return existing.stream()
                .filter(it -> isNobody && it.name().equals(spelled.name()))
                .findFirst()
                .orElse(spelled);
    }

    /** With this entry instead of the one with the same name, or without it if it is empty. */
    public AccessControlList with(AclEntry entry) {
        List<AclEntry> others = new ArrayList<>(entries);
        others.removeIf(it -> it.name().equals(entry.name()));
        if (!entry.rights().isEmpty()) {
            others.add(entry);
        }
        return new AccessControlList(others);
    }

    /** See {@link AclEntry#deniedName}. */
    public Stream<LoginName> deniedNames() {
        return entries.stream().flatMap(it -> it.deniedName().stream());
    }
}
