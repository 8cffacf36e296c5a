package io.culver.mailbox.store;

import io.culver.mailbox.domain.Checkpoint;
import io.culver.model.AccountId;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * An account log behind an unreliable network: some requests and some answers are lost, and some
 * appends are executed long after their caller gave up. All its answers are allowed by the contract
 * of {@link AccountLog}, so its users must work correctly.
 */
public final class FaultyAccountLog implements AccountLog {
    /**
     * The probability of each fault; the rest of the calls succeed.
     *
     * @param lost nothing is appended, and the caller receives {@link AppendOutcome.Lost}
     * @param unknownApplied appended, but the answer is lost
     * @param unknownNotApplied the request is lost
     * @param unknownAppliedLater the answer is lost, and a later call executes the append if the
     *     head is still the expected one
     */
    public record Faults(
            double lost,
            double unknownApplied,
            double unknownNotApplied,
            double unknownAppliedLater) {
        public static final Faults NONE = new Faults(0, 0, 0, 0);

        /** All faults with the same probability, {@code all} together. */
        public static Faults evenly(double all) {
            return new Faults(all / 4, all / 4, all / 4, all / 4);
        }
    }

    private record Delayed(AccountId account, Head expected, Commit commit) {}

    private final AccountLog log;
    private final RandomGenerator chance;
    private final List<Delayed> delayed = new ArrayList<>();
    private Faults faults;

    public FaultyAccountLog(AccountLog log, RandomGenerator chance, Faults faults) {
        this.log = log;
        this.chance = chance;
        this.faults = faults;
    }

    /** Changes the probabilities. Delayed appends stay delayed. */
    public synchronized void setFaults(Faults faults) {
        this.faults = faults;
    }

    /** Ends all faults, and executes delayed appends. */
    public synchronized void heal() {
        faults = Faults.NONE;
        while (!delayed.isEmpty()) {
            deliver(0);
        }
    }

    @Override
    public synchronized void create(AccountId account, Head beginning) {
        log.create(account, beginning);
    }

    @Override
    public synchronized Optional<Head> head(AccountId account) {
        deliverSome();
        return log.head(account);
    }

    @Override
    public Map<AccountId, Head> heads(List<AccountId> accounts) {
        return AccountLog.headOfEach(this, accounts);
    }

    @Override
    public synchronized Optional<OutlinedHead> outlinedHead(AccountId account) {
        deliverSome();
        return log.outlinedHead(account);
    }

    @Override
    public synchronized void putOutline(AccountId account, Head at, Octets outline) {
        log.putOutline(account, at, outline);
    }

    @Override
    public synchronized List<LogEntry> entries(AccountId account, ModSeq since, int limit) {
        deliverSome();
        return log.entries(account, since, limit);
    }

    @Override
    public synchronized AppendOutcome append(AccountId account, Head expected, Commit commit) {
        deliverSome();
        double draw = chance.nextDouble();
        if ((draw -= faults.lost) < 0) {
            return lose(account, expected, commit);
        }
        if ((draw -= faults.unknownApplied) < 0) {
            log.append(account, expected, commit);
            return new AppendOutcome.Unknown();
        }
        if ((draw -= faults.unknownNotApplied) < 0) {
            return new AppendOutcome.Unknown();
        }
        if (draw - faults.unknownAppliedLater < 0) {
            delayed.add(new Delayed(account, expected, commit));
            return new AppendOutcome.Unknown();
        }
        return log.append(account, expected, commit);
    }

    /** Returns false also if the checkpoint was installed, but the answer is lost. */
    @Override
    public synchronized boolean install(
            AccountId account, Optional<Checkpoint> previous, Checkpoint next, ModSeq floor) {
        deliverSome();
        double draw = chance.nextDouble();
        if ((draw -= faults.unknownApplied) < 0) {
            log.install(account, previous, next, floor);
            return false;
        }
        return draw - faults.unknownNotApplied >= 0 && log.install(account, previous, next, floor);
    }

    @Override
    public synchronized void setStatus(AccountId account, Head.Status expected, Head.Status next) {
        log.setStatus(account, expected, next);
    }

    @Override
    public boolean restart(AccountId account, Head expected, Commit commit, Head next) {
        return log.restart(account, expected, commit, next);
    }

    @Override
    public synchronized void delete(AccountId account) {
        log.delete(account);
    }

    @Override
    public Optional<LoadedRows> loadedRows() {
        return Optional.empty();
    }

    /**
     * Reports the commit as lost. If it is delayed or is the last one of the log, the contract does
     * not allow this, and the append is executed instead.
     */
    private AppendOutcome lose(AccountId account, Head expected, Commit commit) {
        Head current = log.head(account).orElseThrow();
        boolean mayStillArrive = delayed.stream().anyMatch(one -> one.commit.equals(commit));
        boolean isAppended = current.commit().equals(Optional.of(commit.id()));
        return mayStillArrive || isAppended
                ? log.append(account, expected, commit)
                : new AppendOutcome.Lost(current);
    }

    private void deliverSome() {
        while (!delayed.isEmpty() && chance.nextInt(3) == 0) {
            deliver(chance.nextInt(delayed.size()));
        }
    }

    private void deliver(int index) {
        Delayed late = delayed.remove(index);
        log.append(late.account, late.expected, late.commit);
    }
}
