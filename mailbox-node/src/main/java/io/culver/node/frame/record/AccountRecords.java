package io.culver.node.frame.record;

import io.culver.accounts.store.AccountStore;
import io.culver.accounts.store.CredentialStore;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.StoredCredential;
import io.culver.accounts.store.StoredLogins;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.UidlPages;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Reads and writes the records of accounts. The caller writes the names, as they open the account.
 */
public record AccountRecords(Store store, AccountStore accounts) {
    public AccountRecord read(DirectoryEntry entry) {
        AccountId account = entry.account();
        List<UidlPages.Page> pages = new ArrayList<>();
        UidlPages.forEach(store.uidls(), account, pages::add);
        return new AccountRecord(
                entry,
                Optional.empty(),
                accounts.credentials().list(account),
                accounts.logins().find(account),
                store.retentions().find(account),
                store.expiries().find(account).setting(),
                pages);
    }

    /**
     * Writes what differs. Fails with {@code UNAVAILABLE} if a credential is no longer the one from
     * before.
     */
    public void write(AccountRecord before, AccountRecord next, Supplier<UUID> versions) {
        AccountId account = next.entry().account();
        writeCredentials(account, before.credentials(), next.credentials());
        if (!before.logins().equals(next.logins())) {
            next.logins()
                    .ifPresentOrElse(
                            it -> writeLogins(account, it, versions.get()),
                            () -> accounts.logins().delete(account));
        }
        if (!before.retention().equals(next.retention())) {
            next.retention()
                    .ifPresentOrElse(
                            it -> store.retentions().put(account, it),
                            () -> store.retentions().delete(account));
        }
        if (!before.expiry().equals(next.expiry())) {
            store.expiries().put(account, next.expiry());
        }
        writeUidls(account, before.uidls(), next.uidls());
    }

    public void delete(AccountId account) {
        accounts.credentials().deleteAll(account);
        deleteAllButCredentials(account);
    }

    public void deleteAllButCredentials(AccountId account) {
        accounts.logins().delete(account);
        store.uidls().deleteAll(account);
        store.retentions().delete(account);
        store.expiries().delete(account);
    }

    private void writeCredentials(
            AccountId account, List<StoredCredential> before, List<StoredCredential> next) {
        CredentialStore credentials = accounts.credentials();
        Map<String, StoredCredential> left = new HashMap<>();
        before.forEach(it -> left.put(it.id(), it));
        for (StoredCredential it : next) {
            StoredCredential old = left.remove(it.id());
            require(
                    old == null
                            ? credentials.add(account, it)
                            : old.equals(it) || credentials.replace(account, old, it.value()));
        }
        left.keySet().forEach(it -> require(credentials.delete(account, it)));
    }

    private void writeLogins(AccountId account, StoredLogins next, UUID version) {
        Optional<UUID> stored = accounts.logins().find(account).map(StoredLogins::version);
        require(
                accounts.logins()
                        .swap(
                                account,
                                stored,
                                new StoredLogins(version, next.last(), next.logins())));
    }

    private void writeUidls(
            AccountId account, List<UidlPages.Page> before, List<UidlPages.Page> next) {
        Set<Integer> numbers =
                next.stream().map(UidlPages.Page::number).collect(Collectors.toSet());
        Set<UidlPages.Page> kept = new HashSet<>(before);
        if (!kept.stream().allMatch(it -> numbers.contains(it.number()))) {
            store.uidls().deleteAll(account); // single pages cannot be deleted
            kept.clear();
        }
        next.stream()
                .filter(it -> !kept.contains(it))
                .forEach(it -> store.uidls().put(account, it));
    }

    private static void require(boolean isWritten) {
        if (!isWritten) {
            throw new MailException(MailError.UNAVAILABLE, "It was changed while it was copied");
        }
    }
}
