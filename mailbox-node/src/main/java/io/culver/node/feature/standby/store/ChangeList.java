package io.culver.node.feature.standby.store;

import io.culver.accounts.store.DirectorySlice;
import io.culver.accounts.store.Registry;
import io.culver.mailbox.receiver.StoredPositions;
import io.culver.mailbox.store.LogPosition;
import io.culver.mailbox.store.LogPositions;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.node.feature.standby.link.Primary;
import io.culver.node.feature.standby.link.RecordKey;
import io.culver.node.feature.standby.link.SiteLimits;
import io.culver.node.frame.api.Table;
import io.culver.runtime.Parallel;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * What the standby must fetch, as positions of one receiver. A log has its position before a
 * commit, and a record after its change. Thread-safe.
 *
 * <p>The position of an account's record has the account's id with the first bit inverted. That of
 * another record has a derived id, for which the registry has the key.
 */
public final class ChangeList {
    private static final LogPositions.Receiver STANDBY = LogPositions.Receiver.STANDBY;
    private static final long OF_LOG = 0;
    private static final long OF_ACCOUNT = 1;
    private static final long OF_OTHER = 2;

    /**
     * The key of a derived id.
     *
     * @param change new with each change of the record
     */
    public record Named(RecordKey key, String change) {}

    private final LogPositions rows;
    private final Registry registry;
    private final RandomGenerator random;
    private final StoredPositions logs;

    ChangeList(LogPositions rows, Registry registry, RandomGenerator random) {
        this.rows = rows;
        this.registry = registry;
        this.random = random;
        logs = new StoredPositions(STANDBY, rows, random);
    }

    void expect(AccountId account, ModSeq base) {
        logs.expect(account, base);
    }

    /** To be called after the record is written. */
    public void add(RecordKey key) {
        AccountId id = idOf(key);
        if (!key.isAccount()) {
            keys(id).put(id.toString(), new Named(key, newId().toString()));
        }
        var next =
                new LogPositions.Stored(
                        newId(),
                        newId(),
                        new LogPosition(ModSeq.ZERO, key.isAccount() ? OF_ACCOUNT : OF_OTHER),
                        ModSeq.ZERO);
        Optional<UUID> first = version(id);
        for (int attempt = 0; attempt < SiteLimits.ATTEMPTS; attempt++) {
            Optional<UUID> seen = attempt == 0 ? first : version(id);
            // A position that another caller has written since the change serves as well.
            if ((seen.isPresent() && !seen.equals(first)) || rows.swap(STANDBY, id, seen, next)) {
                return;
            }
        }
        throw new MailException(MailError.UNAVAILABLE, "The standby's position was not stored");
    }

    public boolean has(RecordKey key) {
        return version(idOf(key)).isPresent() || (key.isAccount() && version(key.id()).isPresent());
    }

    private Optional<UUID> version(AccountId id) {
        return rows.find(STANDBY, id).map(LogPositions.Stored::version);
    }

    /** The ids of up to {@code limit} positions. */
    public List<AccountId> list(Predicate<Integer> parts, int limit) {
        return rows.list(STANDBY, it -> parts.test(RecordKey.partOf(it)), limit);
    }

    /**
     * The latest head to which a commit was about to be appended; absent unless this is the
     * position of a log.
     */
    public Optional<ModSeq> lastBase(AccountId id) {
        return rows.find(STANDBY, id)
                .filter(it -> it.position().part() == OF_LOG)
                .map(LogPositions.Stored::lastBase);
    }

    /** Some changes, and whether they are all. */
    public record Listing(List<Primary.Pending> pending, boolean isWhole) {}

    /** Up to {@link SiteLimits#CHANGES} changes of these parts. */
    public Listing read(Set<Integer> parts) {
        var found =
                rows.listRows(
                        STANDBY, it -> parts.contains(RecordKey.partOf(it)), SiteLimits.CHANGES);
        List<Optional<Primary.Pending>> all =
                Parallel.map(
                        SiteLimits.AT_ONCE,
                        found.entrySet(),
                        it -> pending(it.getKey(), it.getValue()));
        return new Listing(
                all.stream().flatMap(Optional::stream).toList(), found.size() < SiteLimits.CHANGES);
    }

    private Optional<Primary.Pending> pending(AccountId id, LogPositions.Stored row) {
        long kind = row.position().part();
        if (kind != OF_OTHER) {
            return Optional.of(
                    new Primary.Pending(
                            RecordKey.of(kind == OF_LOG ? id : inverted(id)),
                            kind == OF_LOG,
                            row.version().toString(),
                            ModSeq.ZERO));
        }
        Optional<Named> named = keys(id).find(id.toString());
        if (named.isEmpty()) { // an earlier position has brought the change
            var _ = rows.delete(STANDBY, id, row.version());
        }
        return named.map(it ->
                new Primary.Pending(it.key, false, row.version() + " " + it.change, ModSeq.ZERO));
    }

    /** Deletes the positions of what the standby has stored: those of accounts slice by slice. */
    public void confirm(List<Primary.Pending> stored) {
        Map<DirectorySlice, Map<AccountId, Primary.Pending>> slices = new LinkedHashMap<>();
        for (Primary.Pending it : stored) {
            if (it.key().isAccount()) {
                AccountId id = it.isOfLog() ? it.key().id() : idOf(it.key());
                slices.computeIfAbsent(STANDBY.sliceOf(id), _ -> new LinkedHashMap<>()).put(id, it);
            }
        }
        Parallel.forEach(SiteLimits.AT_ONCE, slices.values(), this::confirmAccounts);
        Parallel.forEach(
                SiteLimits.AT_ONCE,
                stored.stream().filter(it -> !it.key().isAccount()).toList(),
                this::confirmRecord);
    }

    private void confirmAccounts(Map<AccountId, Primary.Pending> slice) {
        rows.deleteIf(
                STANDBY,
                List.copyOf(slice.keySet()),
                (id, row) -> isDone(Objects.requireNonNull(slice.get(id)), row));
    }

    private void confirmRecord(Primary.Pending stored) {
        String[] ticket = stored.ticket().split(" ", 2);
        UUID version = UUID.fromString(ticket[0]);
        AccountId id = idOf(stored.key());
        if (rows.delete(STANDBY, id, version) && ticket.length > 1) {
            keys(id).update(id.toString(), row -> row.filter(it -> !it.change.equals(ticket[1])));
        }
    }

    /**
     * The position of a log stays while a commit can still be appended to the head. One beyond the
     * head is of a log that was replaced.
     */
    private static boolean isDone(Primary.Pending stored, LogPositions.Stored row) {
        boolean isAsListed = row.version().toString().equals(stored.ticket());
        if (!stored.isOfLog()) {
            return isAsListed;
        }
        ModSeq head = stored.reached();
        return head.isAfter(row.lastBase()) || (isAsListed && row.lastBase().isAfter(head));
    }

    private Table<Named> keys(AccountId id) {
        return new Table<>(registry, SiteSections.CHANGED_KEYS.of(id), Named.class);
    }

    private static AccountId idOf(RecordKey key) {
        return key.isAccount() ? inverted(key.id()) : key.id();
    }

    private static AccountId inverted(AccountId id) {
        return new AccountId(
                new UUID(
                        id.value().getMostSignificantBits() ^ Long.MIN_VALUE,
                        id.value().getLeastSignificantBits()));
    }

    private UUID newId() {
        return new UUID(random.nextLong(), random.nextLong());
    }
}
