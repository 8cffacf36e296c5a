package io.culver.node.feature.webhook.position;

import io.culver.accounts.store.DirectorySlice;
import io.culver.mailbox.receiver.Positions;
import io.culver.mailbox.round.Round;
import io.culver.mailbox.store.LogPosition;
import io.culver.mailbox.store.LogPositions.Stored;
import io.culver.mailbox.store.SharedPositionRows;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.node.feature.webhook.domain.AccountPositions;
import io.culver.node.feature.webhook.domain.AccountPositions.FeedKey;
import io.culver.node.feature.webhook.domain.AccountPositions.Reached;
import io.culver.node.feature.webhook.domain.AccountPositions.Waiting;
import io.culver.runtime.Parallel;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * The positions of all receivers that share rows. A commit writes its account's row once at most;
 * what was sent is stored a moment later, for all receivers together. Thread-safe.
 */
public final class SharedPositions {
    /** Stands for all these receivers between nodes. */
    public static final int NUMBER = 2;

    private static final UUID UNUSED = new UUID(0, 0);

    private final SharedPositionRows rows;
    private final Clock clock;
    private final RandomGenerator random;
    private final Map<AccountId, InUse> open = new ConcurrentHashMap<>();
    private final AtomicLong absentInARow = new AtomicLong(PositionLimits.ABSENT_IN_A_ROW);

    public SharedPositions(SharedPositionRows rows, Clock clock, RandomGenerator random) {
        this.rows = rows;
        this.clock = clock;
        this.random = random;
    }

    private static final class InUse {
        private final OpenRow row;
        private boolean isClosed;
        private boolean isUsed;
        private int ticks;

        InUse(OpenRow row) {
            this.row = row;
        }
    }

    private <T> T get(AccountId account, Function<OpenRow, T> use) {
        while (true) {
            InUse it =
                    open.computeIfAbsent(
                            account, _ -> new InUse(new OpenRow(account, rows, clock, random)));
            synchronized (it.row) {
                if (!it.isClosed) {
                    it.isUsed = true;
                    return use.apply(it.row);
                }
            }
        }
    }

    private void change(AccountId account, Consumer<OpenRow> change) {
        var _ =
                get(
                        account,
                        row -> {
                            change.accept(row);
                            return true;
                        });
    }

    /**
     * Records that a wanted entry or alarm may follow {@code base}. Fails with {@code UNAVAILABLE}.
     */
    public void expect(AccountId account, Set<FeedKey> keys, ModSeq base) {
        try {
            change(account, row -> expectIn(row, keys, base));
        } catch (MailException failure) {
            // Whatever became of the row, the commit is not made.
            throw failure.error() == MailError.OUTCOME_UNKNOWN ? OpenRow.unavailable() : failure;
        }
    }

    private void expectIn(OpenRow row, Set<FeedKey> keys, ModSeq base) {
        boolean wasKnown = row.isKnown();
        // After many absent rows, the next one is probably absent too, and a read would be wasted.
        boolean readsFirst = !wasKnown && absentInARow.get() < PositionLimits.ABSENT_IN_A_ROW;
        boolean existed = row.expect(keys, base, readsFirst);
        if (!wasKnown) {
            absentInARow.updateAndGet(count -> existed ? 0 : count + 1);
        }
    }

    public AccountPositions read(AccountId account) {
        return rows.find(account)
                .map(it -> OpenRow.decode(account, it.value()))
                .orElse(AccountPositions.NONE);
    }

    /** Deletes a position whose account or receiver is gone. */
    public void forget(AccountId account, FeedKey key) {
        change(account, row -> row.forget(key));
    }

    /** Visits the rows of a slice. */
    public void forEach(DirectorySlice slice, BiConsumer<AccountId, AccountPositions> visitor) {
        rows.forEach(
                slice,
                slice,
                (account, value) -> visitor.accept(account, OpenRow.decode(account, value)));
    }

    /** The accounts in which a receiver has a position. Reads as they are needed. */
    public Stream<Map.Entry<AccountId, Waiting>> waitingFor(FeedKey key) {
        return DirectorySlice.ALL.stream()
                .gather(Gatherers.windowFixed(PositionLimits.SLICES_AT_ONCE))
                .flatMap(slices -> waitingIn(slices, key).stream());
    }

    private List<Map.Entry<AccountId, Waiting>> waitingIn(
            List<DirectorySlice> slices, FeedKey key) {
        List<Map.Entry<AccountId, Waiting>> found = new ArrayList<>();
        rows.forEach(
                slices.getFirst(),
                slices.getLast(),
                (account, value) -> {
                    Optional<Waiting> position = OpenRow.decode(account, value).of(key);
                    position.ifPresent(waiting -> found.add(Map.entry(account, waiting)));
                });
        return found;
    }

    public Round round() {
        return Round.every(PositionLimits.TICK, "shared-positions", _ -> tick(false)).urgent();
    }

    /** Stores all that this node has only in memory. */
    public void storeAll() {
        tick(true);
    }

    /** After a failure, the remaining rows wait for the next tick. */
    private void tick(boolean closesAll) {
        Parallel.forEach(
                PositionLimits.STORED_AT_ONCE,
                List.copyOf(open.entrySet()),
                it -> tick(it.getKey(), it.getValue(), closesAll));
    }

    private void tick(AccountId account, InUse it, boolean closes) {
        synchronized (it.row) {
            if (closes || !it.isUsed) {
                it.row.storeAll();
                it.isClosed = true;
                open.remove(account, it);
            } else if (++it.ticks % PositionLimits.UNSTORED_TICKS == 0) {
                it.row.storeProgress();
            }
            it.isUsed = false;
        }
    }

    /**
     * The positions of one receiver.
     *
     * @param isCalled whether the account's node sends its events, and so knows how far it is
     */
    public Positions of(FeedKey key, boolean isCalled) {
        return new OfReceiver(key, isCalled);
    }

    private final class OfReceiver implements Positions {
        private final FeedKey key;
        private final boolean isCalled;

        OfReceiver(FeedKey key, boolean isCalled) {
            this.key = key;
            this.isCalled = isCalled;
        }

        @Override
        public int number() {
            return NUMBER;
        }

        @Override
        public Optional<Stored> find(AccountId account) {
            Optional<Waiting> found = isCalled ? get(account, this::findIn) : read(account).of(key);
            return found.map(
                    waiting -> new Stored(UNUSED, UNUSED, waiting.position(), waiting.lastBase()));
        }

        /** Reads the stored row only if this node knows no position. */
        private Optional<Waiting> findIn(OpenRow row) {
            Optional<Waiting> known = row.known(key);
            if (known.isPresent()) {
                return known;
            }
            return row.read().flatMap(_ -> row.known(key));
        }

        /**
         * Each node sends in order from a stored position, so the turns of two nodes only repeat
         * events.
         */
        @Override
        public boolean advance(
                AccountId account, Stored begun, LogPosition reached, boolean isAtEnd) {
            change(account, row -> row.advance(key, new Reached(reached, isAtEnd)));
            return false;
        }

        @Override
        public void confirm(AccountId account, Stored begun, LogPosition reached, boolean isAtEnd) {
            change(
                    account,
                    row -> {
                        row.advance(key, new Reached(reached, isAtEnd));
                        row.storeProgress();
                    });
        }

        @Override
        public void forget(AccountId account, Stored row) {
            SharedPositions.this.forget(account, key);
        }
    }
}
