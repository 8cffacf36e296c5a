package io.culver.accounts.source;

import io.culver.accounts.store.AccountSections;
import io.culver.accounts.store.Registry;
import io.culver.model.AccountId;
import io.culver.model.Octets;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * The LDAP entries that an account belongs to. A later entry with the same name is another person.
 */
record LinkedEntries(Registry registry) {
    /** Empty if the account is not linked yet. */
    Set<String> of(AccountId account) {
        return find(account)
                .map(it -> it.value().utf8())
                .map(it -> Set.of(it.split(" ", -1)))
                .orElse(Set.of());
    }

    /**
     * Returns the entries of an account. If it has none yet, it is linked to those that are
     * present.
     */
    Set<String> linkOnce(AccountId account, Supplier<Set<String>> present) {
        Set<String> linked = of(account);
        if (!linked.isEmpty()) {
            return linked;
        }
        Set<String> ids = present.get();
        return ids.isEmpty() || registry.add(row(account, ids)) ? ids : of(account);
    }

    void unlink(AccountId account) {
        find(account).ifPresent(registry::delete);
    }

    private Optional<Registry.Row> find(AccountId account) {
        return registry.find(AccountSections.LDAP_ENTRIES.of(account).text(), account.toString());
    }

    private static Registry.Row row(AccountId account, Set<String> ids) {
        byte[] text = String.join(" ", new TreeSet<>(ids)).getBytes(StandardCharsets.UTF_8);
        return new Registry.Row(
                AccountSections.LDAP_ENTRIES.of(account).text(),
                account.toString(),
                Octets.wrap(text));
    }
}
