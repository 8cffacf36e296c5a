package io.culver.node.feature.standby.store;

import io.culver.accounts.store.AccountStore;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.DirectorySlice;
import io.culver.accounts.store.Registry;
import io.culver.mailbox.contents.StoredGlobalScripts;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.IndexManifest;
import io.culver.mailbox.store.LogPositions;
import io.culver.mailbox.store.SharedPositionRows;
import io.culver.mailbox.store.Store;
import io.culver.model.AccountId;
import io.culver.model.Cause;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.model.Sha256;
import io.culver.node.feature.standby.codec.SiteAccountCodec;
import io.culver.node.feature.standby.link.Primary;
import io.culver.node.feature.standby.link.RecordKey;
import io.culver.node.feature.standby.link.SiteLimits;
import io.culver.node.feature.standby.link.Unsent;
import io.culver.node.frame.record.AccountRecord;
import io.culver.node.frame.record.AccountRecords;
import io.culver.runtime.Parallel;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Reads what a site has besides its logs, in the same way at both sites. Thread-safe.
 *
 * @param receivers those with positions in rows of their own
 */
public record SiteRecords(
        SiteStore here, AccountOwners owners, Supplier<List<LogPositions.Receiver>> receivers) {
    private Store store() {
        return here.guarded();
    }

    private AccountStore accounts() {
        return here.plainAccounts();
    }

    /** Absent if the account has no name, and cannot be undeleted. */
    public Optional<AccountRecord> record(AccountId account) {
        Optional<DirectoryEntry> named = here.entry(account);
        if (named.isPresent()) {
            return Optional.of(record(named.get(), Optional.empty()));
        }
        return accounts()
                .directory()
                .findDeletion(account)
                .filter(it -> owners.retention().isWithin(account, it.time()))
                .map(it -> record(it.entry(), Optional.of(it.time())));
    }

    /**
     * The same, or the {@linkplain AccountRecord#isErased erased} record of an account that only a
     * legal hold keeps.
     */
    public Optional<AccountRecord> kept(AccountId account) {
        return record(account).or(() -> erased(account));
    }

    private Optional<AccountRecord> erased(AccountId account) {
        return accounts()
                .directory()
                .findDeletion(account)
                .filter(_ -> owners.guard().keeps(account))
                .map(it ->
                        record(it.entry(), Optional.of(Instant.EPOCH))
                                .withCredentials(List.of())
                                .withUidls(List.of()));
    }

    public AccountRecord record(DirectoryEntry entry, Optional<Instant> deleted) {
        return new AccountRecords(store(), accounts()).read(entry).deletedAt(deleted);
    }

    public static Primary.Standing standing(Optional<Head> head) {
        return switch (head.map(Head::status).orElse(Head.Status.CLOSED)) {
            case OPEN, FROZEN -> Primary.Standing.OPEN;
            case MOVING -> Primary.Standing.HELD;
            case CLOSED -> Primary.Standing.DELETED;
            case FOLLOWING -> Primary.Standing.ARRIVING;
        };
    }

    /** Fails with {@code INVALID} for what is not shipped. */
    public Optional<Octets> row(RecordKey key) {
        if (key.isAccount()
                || (key.kind() == RecordKey.Kind.REGISTRY
                        && !here.catalogue().isShipped(key.section()))) {
            throw new MailException(MailError.INVALID, "This record is not shipped");
        }
        if (key.kind() == RecordKey.Kind.SHARING) {
            return accounts()
                    .sharing()
                    .find(id(key.section()), id(key.name()))
                    .map(it -> Octets.ofUtf8(it.text()));
        }
        return key.kind() == RecordKey.Kind.SCRIPTS
                ? store().indexManifests().find(StoredGlobalScripts.ROW).map(IndexManifest::octets)
                : accounts().registry().find(key.section(), key.name()).map(Registry.Row::value);
    }

    public static AccountId id(String text) {
        return new AccountId(UUID.fromString(text));
    }

    /**
     * Has no digest if there is nothing to ship. What is damaged or lacks its key has one that
     * differs from all others.
     */
    public Primary.Summary summary(RecordKey key) {
        try {
            return key.isAccount()
                    ? summary(key.id())
                    : new Primary.Summary(
                            key,
                            row(key).map(it -> Octets.wrap(Sha256.create().digest(it.shared())))
                                    .orElse(Octets.EMPTY),
                            false);
        } catch (MailException failure) {
            if (!failure.has(Cause.MISSING_KEY)) {
                failure.rethrowUnless(MailError.CORRUPTION);
            }
            return new Primary.Summary(
                    key, Octets.ofAscii(here.site().known().role().name()), true);
        }
    }

    /**
     * The summary of a deleted account under legal hold. Each site erases its record at a time of
     * its own, so only the logs are compared.
     */
    public Optional<Primary.Summary> ofClosedLog(RecordKey key) {
        return Optional.of(key)
                .filter(RecordKey::isAccount)
                .flatMap(it -> store().accountLog().head(it.id()))
                .filter(Head::isClosed)
                .map(it ->
                        it.predecessor(key.id())
                                .value()
                                .toString()
                                .getBytes(StandardCharsets.US_ASCII))
                .map(it -> new Primary.Summary(key, Octets.wrap(it), false));
    }

    /** In the order of the keys. */
    public List<Primary.Summary> summaries(List<RecordKey> keys) {
        return Parallel.map(SiteLimits.AT_ONCE, keys, this::summary);
    }

    private Primary.Summary summary(AccountId account) {
        Optional<Head> head = store().accountLog().head(account);
        Optional<AccountRecord> record = kept(account);
        if (record.flatMap(AccountRecord::deleted).isPresent() && owners.guard().keeps(account)) {
            RecordKey key = RecordKey.of(account);
            return ofClosedLog(key).orElse(Primary.Summary.absent(key));
        }
        return head.isEmpty() || head.get().isFollowing() || record.isEmpty()
                ? Primary.Summary.absent(RecordKey.of(account))
                : new Primary.Summary(
                        RecordKey.of(account),
                        SiteAccountCodec.digest(
                                standing(head), head.get().predecessor(account), record.get()),
                        record.get().deleted().isEmpty());
    }

    /**
     * Passes on all keys of these slices, in batches. Records the names of the accounts, so that
     * their ids find them.
     */
    public void keys(List<DirectorySlice> slices, Consumer<List<RecordKey>> out) {
        List<Supplier<RecordKey>> batch = new ArrayList<>();
        Runnable flush =
                () -> {
                    out.accept(Parallel.map(SiteLimits.AT_ONCE, batch, Supplier::get));
                    batch.clear();
                };
        Consumer<Supplier<RecordKey>> each =
                it -> {
                    batch.add(it);
                    if (batch.size() == SiteLimits.PER_CALL) {
                        flush.run();
                    }
                };
        for (List<DirectorySlice> run : adjacent(slices)) {
            DirectorySlice first = run.getFirst();
            DirectorySlice last = run.getLast();
            if (first.index() == 0) {
                each.accept(() -> RecordKey.SCRIPTS);
            }
            accounts()
                    .registry()
                    .forEach(
                            first,
                            last,
                            row -> {
                                if (here.catalogue().isShipped(row.section())) {
                                    RecordKey key = RecordKey.of(row);
                                    each.accept(() -> key);
                                }
                            });
            accounts()
                    .sharing()
                    .forEach(
                            first,
                            last,
                            (user, owner) -> each.accept(() -> RecordKey.ofShare(user, owner)));
            accounts().directory().forEach(first, last, it -> each.accept(() -> recorded(it)));
            accounts()
                    .directory()
                    .forEachDeletion(
                            first,
                            last,
                            it -> each.accept(() -> RecordKey.of(it.entry().account())));
        }
        if (!batch.isEmpty()) {
            flush.run();
        }
    }

    private static List<List<DirectorySlice>> adjacent(List<DirectorySlice> slices) {
        List<List<DirectorySlice>> runs = new ArrayList<>();
        for (DirectorySlice slice : slices) {
            if (runs.isEmpty() || runs.getLast().getLast().index() + 1 != slice.index()) {
                runs.add(new ArrayList<>());
            }
            runs.getLast().add(slice);
        }
        return runs;
    }

    private RecordKey recorded(DirectoryEntry entry) {
        here.names().record(entry.account(), entry.login());
        return RecordKey.of(entry.account());
    }

    public Unsent unsent(AccountId account) {
        Map<LogPositions.Receiver, Unsent.Position> own = new HashMap<>();
        for (LogPositions.Receiver receiver : receivers.get()) {
            store().positions()
                    .find(receiver, account)
                    .ifPresent(it ->
                            own.put(receiver, new Unsent.Position(it.position(), it.lastBase())));
        }
        return new Unsent(
                store().positions().shared().find(account).map(SharedPositionRows.Found::value),
                own);
    }
}
