package io.culver.accounts.source;

import io.culver.model.GroupName;
import io.culver.model.LoginName;
import io.culver.model.Secret;
import io.culver.model.SickNeighbour;
import io.culver.runtime.probe.SlowCalls;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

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

    /**
     * What a directory has on a person.
     *
     * @param id which no later entry gets; an empty text if it has none
     * @param groups as {@link ExternalUser#groups}
     * @param passwordChanged as {@link PasswordStamp#changed}
     */
    public record Entry(String id, Optional<Set<GroupName>> groups, Instant passwordChanged) {
        public static Set<String> idsOf(Set<Entry> entries) {
            return entries.stream()
                    .map(Entry::id)
                    .filter(it -> !it.isEmpty())
                    .collect(Collectors.toSet());
        }
    }

    /** A directory that knows the passwords of its users. */
    @FunctionalInterface
    public interface Passwords {
        /**
         * Returns the user whose password this is; nothing if the user is unknown or the password
         * wrong. Fails with {@code UNAVAILABLE} if the password cannot be checked.
         */
        Optional<ExternalUser> verify(LoginName user, Secret password);

        /** The entries with these names. Fails with {@code UNAVAILABLE}. */
        default Set<Entry> entries(Set<LoginName> names) {
            return Set.of();
        }

        /**
         * The entries with these ids, whatever their names are; none unless accounts follow those
         * names. Fails with {@code UNAVAILABLE}.
         */
        default Set<Entry> renamedEntries(Set<String> ids) {
            return Set.of();
        }

        /** Otherwise, {@link #entries} means nothing. */
        default boolean hasEntries() {
            return hasAllUsers();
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

        /** Whether each account without a password is meant to have an entry. */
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
