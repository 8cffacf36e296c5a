package io.culver.model;

import java.util.List;
import java.util.Optional;

/** Whom an entry of an access control list concerns. RFC 4314 §2 */
public sealed interface AclIdentifier {
    /** The name of {@link Anyone}. */
    String ANYONE = "anyone";

    /** Every user. */
    record Anyone() implements AclIdentifier {}

    /**
     * One user. The account decides, so whoever gets the login name later does not get the rights.
     *
     * @param login as the client wrote it
     * @param account of the user who had this name; absent if nobody had it
     */
    record User(LoginName login, Optional<AccountId> account) implements AclIdentifier {}

    /** The users who are in a group at the time when they use the mailbox. */
    record Group(GroupName group) implements AclIdentifier {}

    /** Whether the entry concerns this user. */
    default boolean includes(Actor.Guest guest) {
        return switch (this) {
            case Anyone _ -> true;
            case User user -> user.account.equals(Optional.of(guest.account()));
            case Group(var group) -> guest.groups().contains(group);
        };
    }

    /**
     * This identifier as an existing entry has it, if that is about the same user or group.
     *
     * @param existing the identifiers of a list
     */
    default AclIdentifier spelledAsIn(List<AclIdentifier> existing) {
        if (existing.contains(this)) {
            return this;
        }
        return existing.stream()
                .filter(this::hasAccountOf)
                .findFirst()
                .orElseGet(() -> namedAsIn(existing));
    }

    private AclIdentifier namedAsIn(List<AclIdentifier> existing) {
        for (LoginName spelling : new LoginName(name()).spellings()) {
            for (AclIdentifier it : existing) {
                if (it.name().equals(spelling.value())) {
                    return spelledAs(it);
                }
            }
        }
        return this;
    }

    /** Whether both are one account, under whatever names. */
    default boolean hasAccountOf(AclIdentifier other) {
        return this instanceof User(_, var account)
                && other instanceof User(_, var its)
                && account.isPresent()
                && account.equals(its);
    }

    /** Two accounts may have the two spellings of a name. */
    private AclIdentifier spelledAs(AclIdentifier other) {
        if (this instanceof User(_, var account) && other instanceof User(var login, var its)) {
            boolean isAnother = account.isPresent() && its.isPresent() && !account.equals(its);
            return isAnother ? this : new User(login, account);
        }
        return this instanceof Group && other instanceof Group ? other : this;
    }

    /** The name that clients use, which identifies an entry of a list. */
    default String name() {
        return switch (this) {
            case Anyone _ -> ANYONE;
            case User user -> user.login.value();
            case Group(var group) -> group.identifier().value();
        };
    }
}
