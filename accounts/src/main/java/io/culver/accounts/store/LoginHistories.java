package io.culver.accounts.store;

import io.culver.model.AccountId;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** The login history of each account. Linearizable per account. */
public interface LoginHistories {
    /** The history of an account; absent if there is none. */
    Optional<StoredLogins> find(AccountId account);

    /** As {@link #find}, but a change whose outcome is unknown may appear later. */
    Optional<StoredLogins> findQuickly(AccountId account);

    /**
     * Replaces the history of this version, or adds one if {@code expected} is absent.
     *
     * @return false, without a change, if the present version is another one
     */
    boolean swap(AccountId account, Optional<UUID> expected, StoredLogins next);

    /** Deletes the history of an account; succeeds if there is none. */
    void delete(AccountId account);

    /** The last successful logins of those of some accounts that had one. May lack the newest. */
    Map<AccountId, Instant> lastOf(List<AccountId> accounts);

    /** {@link #lastOf} for a store that reads one account at a time. */
    static Map<AccountId, Instant> lastOfEach(LoginHistories store, List<AccountId> accounts) {
        Map<AccountId, Instant> last = new HashMap<>();
        for (AccountId account : accounts) {
            store.find(account).flatMap(StoredLogins::last).ifPresent(it -> last.put(account, it));
        }
        return last;
    }
}
