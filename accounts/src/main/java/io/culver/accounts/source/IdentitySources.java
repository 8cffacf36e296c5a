package io.culver.accounts.source;

import io.culver.model.LoginName;
import io.culver.model.Secret;
import io.culver.model.probe.SickNeighbour;
import io.culver.model.probe.SlowCalls;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The systems that authenticate users beside the account directory.
 *
 * @param methods by their names, as in {@code Credential.method}
 * @param users whose first mail creates their account
 */
public record IdentitySources(
        Map<String, LoginMethod> methods, Passwords passwords, Optional<Users> users) {
    /** No other systems: only the account directory authenticates users. */
    public static final IdentitySources NONE =
            new IdentitySources(Map.of(), (_, _) -> Optional.empty(), Optional.empty());

    public IdentitySources {
        methods = Map.copyOf(methods);
    }

    /** A directory that knows the passwords of its users. */
    @FunctionalInterface
    public interface Passwords {
        /**
         * Returns the user whose password this is; nothing if the user is unknown or the password
         * wrong. Fails with {@code UNAVAILABLE} if the password cannot be checked.
         */
        Optional<ExternalUser> verify(LoginName user, Secret password);

        /**
         * The ids of the entries with these names; an empty text for one without an id. Fails with
         * {@code UNAVAILABLE}.
         */
        default Set<String> entries(Set<LoginName> names) {
            return Set.of();
        }

        /**
         * Whether a request has failed in the last minute, and none has succeeded since. Sends
         * none.
         */
        default boolean hasFailedLately() {
            return false;
        }

        /** See {@link SlowCalls#servers}. */
        default List<SickNeighbour> slowServers() {
            return List.of();
        }

        /** Otherwise, {@link #entries} means nothing. */
        default boolean hasAllUsers() {
            return false;
        }
    }

    /** A directory that can be searched for users without their passwords. */
    @FunctionalInterface
    public interface Users {
        /**
         * Returns the login name of the user with this address; nothing if there is none. Fails
         * with {@code UNAVAILABLE} if the directory cannot be searched; {@code
         * AUTHENTICATION_FAILED} if it has no single name for the address.
         */
        Optional<LoginName> find(LoginName address);
    }
}
