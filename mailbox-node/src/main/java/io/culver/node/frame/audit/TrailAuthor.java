package io.culver.node.frame.audit;

import io.culver.model.LoginName;
import java.util.Optional;

/**
 * Who has done something. Its fields are stored.
 *
 * @param name of another person, as it was then
 * @param address only of the account's own user, like {@code program}
 * @param program as a mail program has named itself; absent in the console
 */
public record TrailAuthor(
        Role role, Optional<LoginName> name, Optional<String> address, Optional<String> program) {
    /** What the author is to the account. */
    public enum Role {
        USER,
        /** Another user, who administers a shared mailbox. */
        GUEST,
        /** Another user, who may act for all others. */
        ACTING_USER,
        ADMINISTRATOR,
        /** A command on the server. */
        OPERATOR,
        /** Culver itself, or a front end of 0.1. */
        SERVER
    }

    static TrailAuthor of(Role role, Optional<LoginName> name) {
        return new TrailAuthor(role, name, Optional.empty(), Optional.empty());
    }

    static TrailAuthor user(Optional<String> address, Optional<String> program) {
        return new TrailAuthor(Role.USER, Optional.empty(), address, program);
    }

    /** Without a name, it is the operator. */
    static TrailAuthor administrator(Optional<LoginName> name) {
        return of(name.isPresent() ? Role.ADMINISTRATOR : Role.OPERATOR, name);
    }
}
