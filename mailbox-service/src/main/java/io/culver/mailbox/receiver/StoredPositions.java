package io.culver.mailbox.receiver;

import io.culver.accounts.store.DirectorySlice;
import io.culver.mailbox.limits.ReceiverLimits;
import io.culver.mailbox.store.LogPosition;
import io.culver.mailbox.store.LogPositions;
import io.culver.mailbox.store.LogPositions.Receiver;
import io.culver.mailbox.store.LogPositions.Stored;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/**
 * One receiver's positions in the logs of accounts. Thread-safe.
 *
 * <p>Invariant: if a wanted entry has not been sent, or a commit with one can still be appended,
 * the account has a row whose position is before it.
 */
public final class StoredPositions implements Positions {
    private final Receiver receiver;
    private final LogPositions rows;
    private final RandomGenerator random;

    public StoredPositions(Receiver receiver, LogPositions rows, RandomGenerator random) {
        this.receiver = receiver;
        this.rows = rows;
        this.random = random;
    }

    public Receiver receiver() {
        return receiver;
    }

    @Override
    public int number() {
        return receiver.number();
    }

    @Override
    public Optional<Stored> find(AccountId account) {
        return rows.find(receiver, account);
    }

    public void forEach(DirectorySlice slice, Consumer<AccountId> visitor) {
        rows.forEach(receiver, slice, visitor);
    }

    /** Records that a wanted entry may follow {@code base}. Fails with {@code UNAVAILABLE}. */
    public void expect(AccountId account, ModSeq base) {
        LogPosition before = LogPosition.after(base);
        try {
            change(
                    account,
                    rows::swapBeforeCommit,
                    row -> Optional.of(expecting(row, before, base)));
        } catch (MailException failure) {
            // Whatever became of the row, the commit is not made.
            throw failure.error() == MailError.OUTCOME_UNKNOWN ? unavailable() : failure;
        }
    }

    /**
     * The row with a position no later than {@code before}, and a last base no earlier than {@code
     * base}.
     */
    private Stored expecting(Optional<Stored> row, LogPosition before, ModSeq base) {
        if (row.isEmpty()) {
            return new Stored(newId(), newId(), before, base);
        }
        Stored stored = row.get();
        ModSeq lastBase = stored.lastBase().isAfter(base) ? stored.lastBase() : base;
        return new Stored(newId(), stored.turn(), stored.position().min(before), lastBase);
    }

    /**
     * Records the end of a turn. If another node has had a turn meanwhile, the calls of both may
     * have arrived in any order. Then the earlier position holds, and all after it is sent again.
     *
     * @param begun the row as it was read before the log
     * @param isAtEnd whether {@code reached} was the end of the log
     * @return whether another node has had a turn
     */
    @Override
    public boolean advance(AccountId account, Stored begun, LogPosition reached, boolean isAtEnd) {
        var wasShared = new AtomicBoolean();
        change(
                account,
                row -> {
                    wasShared.set(row.filter(it -> it.turn().equals(begun.turn())).isEmpty());
                    Stored now =
                            row.orElseGet(() -> new Stored(newId(), newId(), reached, ModSeq.ZERO));
                    if (!wasShared.get()
                            && isAtEnd
                            && expectsNothing(now, begun, reached.known())) {
                        return Optional.empty();
                    }
                    LogPosition next = wasShared.get() ? now.position().min(reached) : reached;
                    return Optional.of(new Stored(newId(), newId(), next, now.lastBase()));
                });
        return wasShared.get();
    }

    /**
     * Moves a position forward, for a receiver that fetches its entries and so knows their order.
     *
     * @param begun the row as it was read before the log
     * @param isAtEnd whether {@code reached} was the end of the log
     */
    @Override
    public void confirm(AccountId account, Stored begun, LogPosition reached, boolean isAtEnd) {
        change(account, row -> row.flatMap(stored -> confirmed(stored, begun, reached, isAtEnd)));
    }

    /** The row after a confirmation; absent if nothing is left to fetch. */
    private Optional<Stored> confirmed(
            Stored stored, Stored begun, LogPosition reached, boolean isAtEnd) {
        if (isAtEnd && expectsNothing(stored, begun, reached.known())) {
            return Optional.empty();
        }
        if (stored.position().compareTo(reached) >= 0) {
            return Optional.of(stored);
        }
        return Optional.of(new Stored(newId(), stored.turn(), reached, stored.lastBase()));
    }

    /**
     * A commit can be appended only to its base. A base that was beyond the head before that was
     * read is of a log that has been restored from a backup since.
     */
    private static boolean expectsNothing(Stored now, Stored begun, ModSeq head) {
        return head.isAfter(now.lastBase()) || (now.equals(begun) && now.lastBase().isAfter(head));
    }

    /** Deletes a row whose account or receiver is gone. */
    @Override
    public void forget(AccountId account, Stored row) {
        var _ = rows.delete(receiver, account, row.version());
    }

    /** Replaces the row by the function's result, or deletes it if that is absent. */
    private void change(AccountId account, UnaryOperator<Optional<Stored>> function) {
        change(account, rows::swap, function);
    }

    private void change(AccountId account, Swap swap, UnaryOperator<Optional<Stored>> function) {
        for (int attempt = 0; attempt < ReceiverLimits.LOST_RACES; attempt++) {
            Optional<Stored> row = find(account);
            Optional<UUID> version = row.map(Stored::version);
            Optional<Stored> next = function.apply(row);
            if (next.equals(row)) {
                return;
            }
            if (next.isPresent()
                    ? swap.apply(receiver, account, version, next.get())
                    : rows.delete(receiver, account, version.orElseThrow())) {
                return;
            }
        }
        throw unavailable();
    }

    private interface Swap {
        boolean apply(Receiver receiver, AccountId account, Optional<UUID> expected, Stored next);
    }

    private static MailException unavailable() {
        return new MailException(MailError.UNAVAILABLE, "A receiver's position was not stored");
    }

    private UUID newId() {
        return new UUID(random.nextLong(), random.nextLong());
    }
}
