package io.culver.accounts.intent;

import io.culver.accounts.limits.DomainLimits;
import io.culver.accounts.limits.IntentLimits;
import io.culver.accounts.store.DirectorySlice;
import io.culver.accounts.store.Intent;
import io.culver.accounts.store.Registry;
import io.culver.model.AccountId;
import io.culver.model.Cause;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.runtime.Parallel;
import io.culver.runtime.WritePermit;
import io.culver.storage.StoreLayout;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets one operation at a time change an account in several writes, on all nodes together, and
 * finishes those that were interrupted. Thread-safe.
 *
 * <p>One write of each operation decides it, such as that of the new name. A finisher reads whether
 * that was made, and completes or takes back the rest. So an intent that is outdated, as in a
 * backup, orders nothing.
 */
public final class Intents {
    private static final Logger log = LoggerFactory.getLogger(Intents.class);

    private final IntentRows rows;
    private final Clock clock;
    private final RandomGenerator random;
    private final Map<Intent.Kind, Consumer<Claim>> finishers = new ConcurrentHashMap<>();

    /** The claims of this node whose rows may be stored, by their attempts. */
    private final Map<UUID, Claim> own = new ConcurrentHashMap<>();

    private volatile StoreLayout.Kind store = StoreLayout.Kind.MEMORY;
    private volatile BooleanSupplier isResting = () -> false;

    public Intents(Registry registry, Clock clock, RandomGenerator random) {
        this.rows = new IntentRows(registry);
        this.clock = clock;
        this.random = random;
    }

    /** To be called before the first operation. */
    public void storedIn(StoreLayout.Kind kind) {
        store = kind;
    }

    /** Sets what finishes operations of a kind. It must be repeatable. */
    public void finishBy(Intent.Kind kind, Consumer<Claim> finisher) {
        finishers.put(kind, finisher);
    }

    /**
     * Sets when another site decides about the accounts. Then nothing is finished, and an account's
     * next operation drops its intent.
     */
    public void restWhile(BooleanSupplier condition) {
        isResting = condition;
    }

    /** The operation that runs on an account, or was interrupted. */
    public Optional<Intent> find(AccountId account) {
        return rows.find(account)
                .map(IntentRows.Stored::intent)
                .filter(it -> it.kind() != Intent.Kind.NONE);
    }

    /**
     * The same for an account that the directory does not have. This makes 1,024 reads, and skips
     * those that fail.
     */
    public Optional<Intent> find(LoginName name) {
        return DirectorySlice.ALL.stream()
                .gather(Parallel.mapping(DomainLimits.AT_ONCE, rows::listIfReadable))
                .flatMap(List::stream)
                .map(IntentRows.Stored::intent)
                .filter(it -> it.names().contains(name))
                .findAny();
    }

    /** Returns when an operation has ended. Fails as {@link #claim}. */
    public void await(Intent intent) {
        claim(Intent.Kind.NONE, intent.account(), List.of()).end();
    }

    /** Does work under a claim. It must read anew what it relies on. Fails as {@link #claim}. */
    public void run(
            Intent.Kind kind, AccountId account, List<LoginName> names, Consumer<Claim> work) {
        complete(claim(kind, account, names), work);
    }

    /** Ends the claim also after a refusal, which a finisher would only meet again. */
    private void complete(Claim claim, Consumer<Claim> work) {
        try {
            claim.run(() -> work.accept(claim));
            claim.end();
        } catch (MailException failure) {
            if (!failure.isTemporary()) {
                claim.end();
            }
            throw failure;
        } finally {
            claim.abandon();
        }
    }

    /**
     * Stores an intent. Waits for the account's running operation, or finishes its abandoned one.
     * Fails with {@code UNAVAILABLE} if that takes too long.
     */
    public Claim claim(Intent.Kind kind, AccountId account, List<LoginName> names) {
        boolean dropsEarlier = false;
        for (long left = IntentLimits.WAIT.dividedBy(IntentLimits.POLL); left > 0; left--) {
            Optional<IntentRows.Stored> stored = rows.find(account);
            Optional<Intent> earlier = stored.map(IntentRows.Stored::intent);
            if (earlier.isPresent() && !isFree(earlier.get())) {
                WritePermit.current().require();
                LockSupport.parkNanos(IntentLimits.POLL.toNanos());
            } else if (earlier.filter(it -> it.kind() != Intent.Kind.NONE).isPresent()
                    && !isResting.getAsBoolean()
                    && !(dropsEarlier && kind.supersedes(earlier.get().kind()))) {
                dropsEarlier = !finishBefore(kind, stored.orElseThrow());
            } else {
                Optional<Claim> claim =
                        take(stored, Intent.of(account, kind, names, clock.instant()));
                if (claim.isPresent()) {
                    return claim.get();
                }
            }
        }
        throw new MailException(
                MailError.UNAVAILABLE,
                "An earlier operation on the account has not ended yet: try again in a minute");
    }

    /** Returns false if a missing key keeps it from an end that a deletion does not need. */
    private boolean finishBefore(Intent.Kind next, IntentRows.Stored earlier) {
        if (next.supersedes(earlier.intent().kind())) {
            return Cause.MISSING_KEY.passes(() -> finish(earlier));
        }
        finish(earlier);
        return true;
    }

    private boolean isFree(Intent intent) {
        Claim claim = own.get(intent.attempt());
        if (claim != null) {
            return claim.state() != Claim.State.HELD;
        }
        Duration left = Duration.between(clock.instant(), intent.freeFrom());
        return store == StoreLayout.Kind.EMBEDDED
                || !left.isPositive()
                || left.compareTo(IntentLimits.IMPLAUSIBLE) > 0;
    }

    /** Empty if another attempt was first. */
    private Optional<Claim> take(Optional<IntentRows.Stored> expected, Intent wanted) {
        var attempt = new UUID(random.nextLong(), random.nextLong());
        var claim = new Claim(wanted, attempt, rows, store, clock);
        own.put(attempt, claim);
        boolean isTaken = false;
        try {
            isTaken = rows.swap(expected, claim.intent());
            return isTaken ? Optional.of(claim) : Optional.empty();
        } finally {
            if (!isTaken) {
                claim.abandon();
            }
        }
    }

    private void finish(IntentRows.Stored stored) {
        Intent intent = stored.intent();
        Optional<Claim> claim = take(Optional.of(stored), intent);
        if (claim.isEmpty()) {
            return;
        }
        try {
            complete(claim.get(), finishers.getOrDefault(intent.kind(), _ -> {}));
            log.atInfo()
                    .addKeyValue("account", intent.account())
                    .addKeyValue("operation", intent.kind())
                    .log("Interrupted operation was completed or taken back");
        } catch (MailException failure) {
            if (failure.isTemporary()) {
                throw failure;
            }
            log.atWarn()
                    .addKeyValue("account", intent.account())
                    .addKeyValue("operation", intent.kind())
                    .addKeyValue("reason", failure.getMessage())
                    .log("Interrupted operation cannot be finished; repeat its command");
        }
    }

    /**
     * Lets all erasures begin anew. A cluster's backup can have a position that is newer than its
     * contents. No node may run.
     */
    public void forgetPositions() {
        for (DirectorySlice slice : DirectorySlice.ALL) {
            for (IntentRows.Stored it : rows.list(slice)) {
                if (it.intent().removedFrom() != 0) {
                    var _ = rows.swap(Optional.of(it), it.intent().withRemovedFrom(0));
                }
            }
        }
    }

    /** Renews the claims of this node. Without any, it reads nothing. */
    public void renewClaims() {
        own.values().removeIf(it -> it.state() == Claim.State.OVER);
        claims(Claim.State.HELD).forEach(Claim::renewIfDue);
    }

    private List<Claim> claims(Claim.State state) {
        return own.values().stream().filter(it -> it.state() == state).toList();
    }

    /** Finishes what has failed on this node. Without such failures, it reads nothing. */
    public void finishOwn() {
        for (Claim claim : claims(Claim.State.ABANDONED)) {
            UUID attempt = claim.intent().attempt();
            Optional<IntentRows.Stored> stored =
                    rows.find(claim.intent().account())
                            .filter(it -> it.intent().attempt().equals(attempt));
            if (stored.isEmpty() || tryToFinish(stored.get())) {
                own.remove(attempt);
            }
        }
    }

    /** Finishes what any node has left in a slice. */
    public void finishAbandoned(DirectorySlice slice) {
        rows.list(slice).forEach(this::tryToFinish);
    }

    /** Returns false after a failure, which must not hold up other accounts. */
    private boolean tryToFinish(IntentRows.Stored stored) {
        Intent intent = stored.intent();
        try {
            if (intent.kind() == Intent.Kind.NONE) {
                return Duration.between(intent.freeFrom(), clock.instant())
                                        .abs()
                                        .compareTo(IntentLimits.ABANDONED)
                                < 0
                        || rows.delete(stored);
            }
            if (isFree(intent) && !isResting.getAsBoolean()) {
                finish(stored);
            }
            return true;
        } catch (MailException failure) {
            log.atInfo()
                    .addKeyValue("account", intent.account())
                    .addKeyValue("reason", failure.getMessage())
                    .log("Interrupted operation not finished; a later round retries");
            return false;
        }
    }
}
