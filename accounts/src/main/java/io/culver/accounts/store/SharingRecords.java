package io.culver.accounts.store;

import io.culver.model.AccountId;
import io.culver.model.AclIdentifier;
import io.culver.model.GroupName;
import io.culver.model.LoginName;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiConsumer;

/**
 * Which accounts have shared mailboxes with which users and groups, so that one read finds them.
 * The rights themselves are in the logs of the accounts: a record may be left over from rights that
 * have ended. {@code Groups} keeps who is in which group here, too. Changes of a record take effect
 * in order, also if the clocks of their nodes differ.
 */
public interface SharingRecords {
    /** Stands for every user. */
    AccountId ANYONE = new AccountId(new UUID(0, 0));

    /** Stands for users that do not exist. */
    AccountId NOBODY = new AccountId(new UUID(0, 1));

    /** The user, or whom else, under whose id the rights of this identifier are recorded. */
    static AccountId user(AclIdentifier identifier) {
        return switch (identifier) {
            case AclIdentifier.Anyone _ -> ANYONE;
            case AclIdentifier.User(_, var account) -> account.orElse(NOBODY);
            case AclIdentifier.Group(var group) -> group(group);
        };
    }

    /** Stands for the users who are in a group. */
    static AccountId group(GroupName name) {
        return derived("group", name.value());
    }

    /** An id that no account has, as those are random. */
    static AccountId derived(String kind, String name) {
        byte[] text = (kind + " " + name).getBytes(StandardCharsets.UTF_8);
        return new AccountId(UUID.nameUUIDFromBytes(text));
    }

    /**
     * An account that has shared mailboxes, with the name that others know it by.
     *
     * @param isSharedAccount whether no user has it as their own
     */
    record Owner(AccountId account, LoginName login, boolean isSharedAccount) {
        /** Follows the login name in the store. Login names have no space. */
        private static final String SHARED = " shared";

        /** The account of a user. */
        public Owner(AccountId account, LoginName login) {
            this(account, login, false);
        }

        /** Parses what {@link #text} returned. */
        public static Owner parse(AccountId account, String text) {
            return text.endsWith(SHARED)
                    ? new Owner(account, new LoginName(text.substring(0, text.indexOf(' '))), true)
                    : new Owner(account, new LoginName(text));
        }

        /** What the store keeps besides the account. */
        public String text() {
            return login.value() + (isSharedAccount ? SHARED : "");
        }
    }

    /**
     * The accounts that have shared mailboxes with these users: first those of the first user, in
     * the order of their ids. An account can be there once for each user. One read of the store.
     *
     * @param limit leaves out those of a user beyond this number
     */
    List<Owner> owners(List<AccountId> users, int limit);

    /** Adds a record, or replaces the one of this user and account. */
    void put(AccountId user, Owner owner);

    /** Deletes the record of this user and account. */
    void delete(AccountId user, AccountId owner);

    /** Deletes all records of what the user was given. */
    void deleteAll(AccountId user);

    /** The record of this user and account. */
    Optional<Owner> find(AccountId user, AccountId owner);

    /**
     * Visits user and account of each record in adjacent slices, which a store may read in one
     * scan. The store decides which slice has a record.
     */
    void forEach(
            DirectorySlice first, DirectorySlice last, BiConsumer<AccountId, AccountId> visitor);
}
