package io.culver.accounts.directory;

import io.culver.accounts.store.AccountSections;
import io.culver.accounts.store.Registry;
import io.culver.model.AccountId;
import io.culver.model.Octets;

/**
 * The deleted accounts of erased domains. The administrators of a domain's next holder must not
 * find them.
 */
public record FormerAccounts(Registry registry) {
    public void add(AccountId account) {
        registry.add(row(account));
    }

    public boolean contains(AccountId account) {
        Registry.Row row = row(account);
        return registry.find(row.section(), row.name()).isPresent();
    }

    /** The account was undeleted. */
    void remove(AccountId account) {
        if (contains(account)) {
            registry.delete(row(account));
        }
    }

    private static Registry.Row row(AccountId account) {
        return new Registry.Row(
                AccountSections.FORMER.of(account).text(),
                account.toString(),
                Octets.wrap(new byte[] {1}));
    }
}
