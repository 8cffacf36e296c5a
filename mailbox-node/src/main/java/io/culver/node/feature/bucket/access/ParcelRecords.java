package io.culver.node.feature.bucket.access;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.mailbox.limits.ObjectLimits;
import io.culver.mailbox.store.ParcelRows;
import io.culver.mailbox.store.ParcelRows.Stored;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.node.feature.bucket.codec.ParcelCodec;
import io.culver.node.feature.bucket.domain.Installation;
import io.culver.node.feature.bucket.domain.Label;
import io.culver.node.feature.bucket.domain.Schedule;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/**
 * Reads and changes what the store records about object storage. A change is a function, which is
 * applied again if another node was first. A damaged row fails with {@code CORRUPTION}, unless it
 * can be made again.
 */
public final class ParcelRecords {
    /**
     * Has the rows of the whole store: the installation, and from 0 on a schedule for each prefix.
     */
    private static final AccountId NO_ACCOUNT = new AccountId(new UUID(0, 0));

    private static final long INSTALLATION = -1;
    private static final long KEY = -1;
    private static final long SCHEDULE = -2;

    /** Of the first bucket; the next lower number is that of the second. */
    private static final long UNNAMED = -3;

    private final ParcelRows rows;
    private final RandomGenerator random;

    public ParcelRecords(ParcelRows rows, RandomGenerator random) {
        this.rows = rows;
        this.random = random;
    }

    public Label label(AccountId account, long partition) {
        return find(account, partition, ParcelCodec.LABEL).orElse(Label.EMPTY);
    }

    /** Returns the label as it is after the change. */
    @CanIgnoreReturnValue
    public Label changeLabel(AccountId account, long partition, UnaryOperator<Label> change) {
        return change(
                        account,
                        partition,
                        ParcelCodec.LABEL,
                        it ->
                                Optional.of(change.apply(it.orElse(Label.EMPTY)))
                                        .filter(next -> !next.equals(Label.EMPTY)))
                .orElse(Label.EMPTY);
    }

    /** Receives labels in the order of their partitions. */
    @FunctionalInterface
    public interface LabelVisitor {
        /**
         * Called for each label.
         *
         * @param label fails if the row is damaged
         */
        void visit(long partition, Supplier<Label> label);
    }

    public void forEachLabel(AccountId account, long from, LabelVisitor visitor) {
        forEachRow(
                account,
                from,
                row ->
                        visitor.visit(
                                row.number(),
                                () ->
                                        ParcelCodec.LABEL.decode(
                                                row.value(), account, row.number())));
    }

    private void forEachRow(AccountId account, long from, Consumer<Stored> visitor) {
        List<Stored> page = rows.list(account, from, ObjectLimits.LABELS_PER_READ);
        page.forEach(visitor);
        while (page.size() == ObjectLimits.LABELS_PER_READ) {
            page = rows.list(account, page.getLast().number() + 1, ObjectLimits.LABELS_PER_READ);
            page.forEach(visitor);
        }
    }

    /** Visits the accounts that have rows, also deleted ones. */
    public void forEachAccount(Consumer<AccountId> visitor) {
        rows.forEachAccount(account -> {
            if (!account.equals(NO_ACCOUNT)) {
                visitor.accept(account);
            }
        });
    }

    /**
     * Deletes the key, the labels and the schedule of an account, whatever they contain.
     *
     * @param isRemoved asked after each row was read, so that a row of an account that has come
     *     back stays
     */
    public void forget(AccountId account, BooleanSupplier isRemoved) {
        Consumer<Stored> delete =
                row -> {
                    if (isRemoved.getAsBoolean()) {
                        var _ = rows.delete(account, row.number(), row.version());
                    }
                };
        rows.find(account, KEY).ifPresent(delete); // first: no further parcel passes its check
        forEachRow(account, 0, delete);
        rows.find(account, SCHEDULE).ifPresent(delete);
    }

    Optional<Octets> key(AccountId account) {
        return find(account, KEY, ParcelCodec.KEY);
    }

    @CanIgnoreReturnValue
    Optional<Octets> changeKey(AccountId account, UnaryOperator<Optional<Octets>> change) {
        return change(account, KEY, ParcelCodec.KEY, change);
    }

    public Schedule schedule(AccountId account) {
        return findHint(account, SCHEDULE, ParcelCodec.SCHEDULE).orElse(Schedule.NEW);
    }

    public void setSchedule(AccountId account, Schedule next) {
        setHint(account, SCHEDULE, ParcelCodec.SCHEDULE, Optional.of(next));
    }

    /** Writes only if the schedule changes. */
    public void changeSchedule(AccountId account, UnaryOperator<Schedule> change) {
        try {
            change(
                    account,
                    SCHEDULE,
                    ParcelCodec.SCHEDULE,
                    it ->
                            Optional.of(change.apply(it.orElse(Schedule.NEW)))
                                    .filter(next -> !next.equals(Schedule.NEW)));
        } catch (MailException failure) {
            failure.rethrowUnless(MailError.CORRUPTION);
            setSchedule(account, change.apply(Schedule.NEW));
        }
    }

    /** When unnamed objects with a prefix were last looked for. */
    public Instant collected(int prefix) {
        return findHint(NO_ACCOUNT, prefix, ParcelCodec.SCHEDULE).orElse(Schedule.NEW).audited();
    }

    public void setCollected(int prefix, Instant time) {
        setHint(NO_ACCOUNT, prefix, ParcelCodec.SCHEDULE, Optional.of(new Schedule(time, time, 0)));
    }

    /** Since when objects in a bucket are known to be unnamed, by their ids. */
    public Map<UUID, Instant> unnamed(AccountId account, int bucket) {
        return findHint(account, UNNAMED - bucket, ParcelCodec.UNNAMED).orElse(Map.of());
    }

    public void setUnnamed(AccountId account, int bucket, Map<UUID, Instant> next) {
        setHint(
                account,
                UNNAMED - bucket,
                ParcelCodec.UNNAMED,
                Optional.of(next).filter(it -> !it.isEmpty()));
    }

    /** Absent unless the store has had a bucket. */
    public Optional<Installation> installation() {
        return find(NO_ACCOUNT, INSTALLATION, ParcelCodec.INSTALLATION);
    }

    /** Adds the record if there is none, and returns the stored one. */
    Installation install(Installation first) {
        return change(
                        NO_ACCOUNT,
                        INSTALLATION,
                        ParcelCodec.INSTALLATION,
                        it -> it.or(() -> Optional.of(first)))
                .orElseThrow();
    }

    /**
     * Returns the record as it is after the change. Fails with {@code UNAVAILABLE} if there is
     * none.
     */
    @CanIgnoreReturnValue
    public Installation changeInstallation(UnaryOperator<Installation> change) {
        return change(NO_ACCOUNT, INSTALLATION, ParcelCodec.INSTALLATION, it -> it.map(change))
                .orElseThrow(() ->
                        new MailException(MailError.UNAVAILABLE, "No bucket has been reached yet"));
    }

    private <T> Optional<T> find(AccountId account, long number, ParcelCodec<T> codec) {
        return rows.find(account, number).map(row -> codec.decode(row.value(), account, number));
    }

    /** A row whose loss only delays work. */
    private <T> Optional<T> findHint(AccountId account, long number, ParcelCodec<T> codec) {
        Optional<Stored> row = rows.find(account, number);
        try {
            return row.map(it -> codec.decode(it.value(), account, number));
        } catch (MailException _) {
            return Optional.empty();
        }
    }

    private <T> void setHint(
            AccountId account, long number, ParcelCodec<T> codec, Optional<T> next) {
        var _ =
                swap(
                        account,
                        number,
                        rows.find(account, number),
                        next.map(it -> codec.encode(it, account, number)));
    }

    @CanIgnoreReturnValue
    private <T> Optional<T> change(
            AccountId account,
            long number,
            ParcelCodec<T> codec,
            UnaryOperator<Optional<T>> change) {
        for (int attempt = 0; attempt < ObjectLimits.SWAP_ATTEMPTS; attempt++) {
            Optional<Stored> row = rows.find(account, number);
            Optional<T> next =
                    change.apply(row.map(it -> codec.decode(it.value(), account, number)));
            if (swap(account, number, row, next.map(it -> codec.encode(it, account, number)))) {
                return next;
            }
        }
        throw new MailException(MailError.UNAVAILABLE, "Other nodes keep changing a label");
    }

    private boolean swap(
            AccountId account, long number, Optional<Stored> row, Optional<Octets> next) {
        if (row.map(Stored::value).equals(next)) {
            return true;
        }
        return next.isPresent()
                ? rows.swap(
                        account,
                        row.map(Stored::version),
                        new Stored(
                                number, new UUID(random.nextLong(), random.nextLong()), next.get()))
                : rows.delete(account, number, row.orElseThrow().version());
    }
}
