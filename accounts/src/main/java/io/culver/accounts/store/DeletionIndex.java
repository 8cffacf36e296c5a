package io.culver.accounts.store;

import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailException;
import io.culver.model.Octets;
import java.util.Collection;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Leads from a name to the deleted accounts that had it, for a store that must not be scanned. It
 * may name too many: the records decide. Thread-safe.
 */
public final class DeletionIndex {
    /**
     * The row of the section {@code store} that exists while the index has the deletions of earlier
     * versions, too.
     */
    public static final String COMPLETE = "deletion-index";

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
        return registry.list(section(name), "", Integer.MAX_VALUE).stream()
                .map(it -> new AccountId(UUID.fromString(it.name())));
    }

    /** To be called before the record is written. */
    public void add(DirectoryEntry deleted) {
        deleted.names().stream()
                .map(it -> row(it, deleted.account()))
                .filter(it -> registry.find(it.section(), it.name()).isEmpty())
                .forEach(registry::add);
    }

    public void remove(AccountId account, Collection<LoginName> names) {
        names.forEach(it -> registry.delete(row(it, account)));
    }

    /** Adds the records that earlier versions or a restore have written. */
    public void fill(AccountDirectory directory, Runnable between) {
        directory.forEachDeletion(it -> {
            between.run();
            add(it.entry());
        });
    }

    private static Registry.Row row(LoginName name, AccountId account) {
        return new Registry.Row(section(name), account.toString(), Octets.wrap(new byte[] {1}));
    }

    /** By a digest, as the key of a partition outlasts an erasure. */
    private static String section(LoginName name) {
        return AccountSections.DELETED_AS
                .at(SharingRecords.derived("deleted", name.value()))
                .text();
    }
}
