package io.culver.accounts.store;

import io.culver.model.AccountId;
import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.model.MailException;
import io.culver.model.Octets;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Leads from a name or a domain to the deleted accounts that had it, for a store that must not be
 * scanned. It may name too many: the records decide. Thread-safe.
 */
public final class DeletionIndex {
    /**
     * The row of the section {@code store} that exists while the index has the deletions of earlier
     * versions, too.
     */
    public static final String COMPLETE = "deletion-index";

    /** The partitions of a domain. A stored format. */
    private static final int DOMAIN_PARTS = 32;

    private final Registry registry;
    private volatile boolean wasComplete;

    public DeletionIndex(Registry registry) {
        this.registry = registry;
    }

    /** The last known answer while the row cannot be read. */
    public boolean isComplete() {
        try {
            wasComplete = registry.find("store", COMPLETE).isPresent();
        } catch (MailException failure) {
            if (!wasComplete) {
                throw failure;
            }
        }
        return wasComplete;
    }

    public Stream<AccountId> accounts(LoginName name) {
        return accounts(section(name));
    }

    /** Those whose login name has this domain; for the absent one, those whose name has none. */
    public Stream<AccountId> accountsIn(Optional<DomainName> domain) {
        return IntStream.range(0, DOMAIN_PARTS)
                .boxed()
                .flatMap(part -> accounts(section(domain, part)));
    }

    private Stream<AccountId> accounts(String section) {
        return registry.list(section, "", Integer.MAX_VALUE).stream()
                .map(it -> new AccountId(UUID.fromString(it.name())));
    }

    /** To be called before the record is written. */
    public void add(DirectoryEntry deleted) {
        rows(deleted).stream()
                .filter(it -> registry.find(it.section(), it.name()).isEmpty())
                .forEach(registry::add);
    }

    public void remove(DirectoryEntry deleted) {
        rows(deleted).forEach(registry::delete);
    }

    /** Removes what only the earlier record of an account needed. */
    public void removeOutdated(DirectoryEntry before, DirectoryEntry after) {
        List<Registry.Row> kept = rows(after);
        rows(before).stream().filter(it -> !kept.contains(it)).forEach(registry::delete);
    }

    /** Adds the records that earlier versions or a restore have written. */
    public void fill(AccountDirectory directory, Runnable between) {
        directory.forEachDeletion(it -> {
            between.run();
            add(it.entry());
        });
    }

    private static List<Registry.Row> rows(DirectoryEntry deleted) {
        AccountId account = deleted.account();
        int part = Math.floorMod(account.value().getMostSignificantBits(), DOMAIN_PARTS);
        return Stream.concat(
                        deleted.names().stream().map(DeletionIndex::section),
                        Stream.of(section(DomainName.of(deleted.login()), part)))
                .map(it -> new Registry.Row(it, account.toString(), Octets.wrap(new byte[] {1})))
                .toList();
    }

    private static String section(Optional<DomainName> domain, int part) {
        return AccountSections.DELETED_IN
                .at(
                        SharingRecords.derived(
                                "deleted-in",
                                part + " " + domain.map(DomainName::value).orElse("")))
                .text();
    }

    /** By a digest, as the key of a partition outlasts an erasure. */
    private static String section(LoginName name) {
        return AccountSections.DELETED_AS
                .at(SharingRecords.derived("deleted", name.value()))
                .text();
    }
}
