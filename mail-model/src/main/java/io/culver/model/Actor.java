package io.culver.model;

import java.util.Optional;
import java.util.Set;

/** Who uses an account. */
public sealed interface Actor {
    /** Whether both are the same user, whatever groups they are in. */
    default boolean isSameAs(Actor other) {
        return switch (this) {
            case Owner _ -> other instanceof Owner;
            case Guest(var user, _, _, _) ->
                    other instanceof Guest(var that, _, _, _) && user.equals(that);
        };
    }

    /** The account's own user, or Culver itself. They have all rights on all mailboxes. */
    record Owner() implements Actor {}

    /**
     * The user of another account, who has the rights that they or their groups were given.
     *
     * @param groups at the time of the call
     * @param names those of the account's {@linkplain AclEntry#deniedName denied names} that are
     *     the user's
     * @param confirmed present while the account's shares are paused
     */
    record Guest(
            AccountId account,
            Set<GroupName> groups,
            Set<LoginName> names,
            Optional<ConfirmedShares> confirmed)
            implements Actor {
        public Guest {
            groups = Set.copyOf(groups);
            names = Set.copyOf(names);
        }

        /** A user of an account whose shares are not paused. */
        public Guest(AccountId account, Set<GroupName> groups, Set<LoginName> names) {
            this(account, groups, names, Optional.empty());
        }

        /** A user whom no entry denies anything by name alone. */
        public Guest(AccountId account, Set<GroupName> groups) {
            this(account, groups, Set.of());
        }

        /** A user without groups, or whose groups are irrelevant. */
        public Guest(AccountId account) {
            this(account, Set.of());
        }
    }
}
