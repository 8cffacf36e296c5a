package io.culver.model;

import java.util.Optional;

/**
 * An entry of an access control list. RFC 4314 §2
 *
 * @param isNegative whether the users lose these rights, even if other entries give them
 */
public record AclEntry(AclIdentifier identifier, boolean isNegative, Rights rights) {
    /** Before the identifier of a negative entry. */
    public static final String NEGATIVE = "-";

    /** The identifier as clients write it, such as {@code -fred}. It identifies the entry. */
    public String name() {
        return (isNegative ? NEGATIVE : "") + identifier.name();
    }

    /**
     * The name in a negative entry that was made while nobody had it. The entry applies to whoever
     * has that name.
     */
    public Optional<LoginName> deniedName() {
        return isNegative
                        && identifier instanceof AclIdentifier.User(var login, var account)
                        && account.isEmpty()
                ? Optional.of(login)
                : Optional.empty();
    }
}
