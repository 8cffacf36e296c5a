package io.culver.mailbox.owner;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.mailbox.limits.CheckpointLimits;
import io.culver.mailbox.limits.MemoryLimits;
import io.culver.mailbox.store.AccountLog;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.OutlinedHead;
import io.culver.model.AccountId;
import io.culver.model.Cause;
import io.culver.model.MailError;
import io.culver.model.MailException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The accounts whose stored data were found to be damaged. Neither clients nor checkpoints may
 * change them, as that could remove data that the repair needs; reads that do not depend on damaged
 * data succeed. The logs of these accounts are frozen, so all nodes refuse changes until a
 * verification finds everything correct. If a newer version wrote the data, only this node refuses
 * changes. Thread-safe.
 */
final class DamagedAccounts {
    private static final Logger log = LoggerFactory.getLogger(DamagedAccounts.class);

    /** How far this node has come with freezing a damaged account. */
    private enum State {
        /** The log is to be frozen; the store has not confirmed it yet. */
        NOTED,
        FROZEN,
        /** The data were written by a newer version: only this node must not change them. */
        TOO_NEW
    }

    /** At most {@link MemoryLimits#DAMAGED_ACCOUNTS} small entries. */
    private final Map<AccountId, State> accounts = new ConcurrentHashMap<>();

    private final AccountLog logs;
    private final OwnerMetrics metrics;

    DamagedAccounts(AccountLog logs, OwnerMetrics metrics) {
        this.logs = logs;
        this.metrics = metrics;
        metrics.countDamaged(accounts.keySet());
    }

    /**
     * Runs a step that reads stored data, and records the account as damaged if it fails with
     * {@code CORRUPTION}.
     */
    @CanIgnoreReturnValue
    <T> T watch(AccountId account, Supplier<T> step) {
        try {
            return step.get();
        } catch (MailException failure) {
            if (failure.has(Cause.FROZEN_LOG)) {
                var _ = head(account); // the log may have been thawed
            } else if (failure.error() == MailError.CORRUPTION) {
                note(
                        account,
                        String.valueOf(failure.getMessage()),
                        failure.has(Cause.NEWER_FORMAT));
            }
            throw failure;
        }
    }

    /**
     * Runs a step that reads a checkpoint. If the checkpoint was replaced meanwhile, missing
     * objects are no damage: the step fails with {@code UNAVAILABLE}.
     */
    <T> T watch(AccountId account, Head head, Supplier<T> step) {
        return watch(
                account,
                () -> {
                    try {
                        return step.get();
                    } catch (MailException failure) {
                        if (failure.error() != MailError.CORRUPTION || isCurrent(account, head)) {
                            throw failure;
                        }
                        throw replaced();
                    }
                });
    }

    /** The failure of a read whose checkpoint was replaced meanwhile. */
    static MailException replaced() {
        return new MailException(
                MailError.UNAVAILABLE, "The checkpoint was replaced while it was read");
    }

    /** Whether this head's checkpoint is still the installed one. */
    boolean isCurrent(AccountId account, Head head) {
        return head(account).flatMap(Head::checkpoint).equals(head.checkpoint());
    }

    /**
     * Records damage, and freezes the log unless {@code isNewer}. If freezing fails, it is retried
     * at the next change, and when the account is swept.
     *
     * @param isNewer whether the data were written by a newer version
     */
    void note(AccountId account, String damage, boolean isNewer) {
        State found = isNewer ? State.TOO_NEW : State.NOTED;
        if (accounts.putIfAbsent(account, found) == null) {
            report(account, damage);
        }
        accounts.replace(account, State.TOO_NEW, found);
        freezeIfNoted(account);
    }

    /**
     * Forgets another account if there are too many; if possible, none that is yet to be frozen.
     */
    private void makeRoomFor(AccountId account) {
        if (accounts.size() > MemoryLimits.DAMAGED_ACCOUNTS) {
            Stream.concat(
                            accounts.keySet().stream()
                                    .filter(it -> accounts.get(it) != State.NOTED),
                            accounts.keySet().stream())
                    .filter(it -> !it.equals(account))
                    .findFirst()
                    .ifPresent(accounts::remove);
        }
    }

    private void report(AccountId account, String damage) {
        makeRoomFor(account);
        metrics.damageFound();
        log.atError()
                .addKeyValue("account", account)
                .addKeyValue("damage", damage)
                .log("Account is damaged and accepts no changes; run culver account verify");
    }

    private void freezeIfNoted(AccountId account) {
        if (accounts.get(account) != State.NOTED) {
            return;
        }
        try {
            AccountLog.freeze(logs, account);
            accounts.replace(account, State.NOTED, State.FROZEN);
        } catch (MailException failure) {
            log.atWarn()
                    .addKeyValue("account", account)
                    .setCause(failure)
                    .log(
                            "Damaged account could not be frozen; other nodes may change it until a retry succeeds");
        }
    }

    /**
     * Reads the head of the log. It also shows whether another node has found damage, or has found
     * the account correct. Absent if there is no such account or it was deleted.
     */
    Optional<Head> head(AccountId account) {
        return head(account, logs::head, Function.identity());
    }

    /** As {@link #head}, but fails with {@code NO_SUCH_ACCOUNT} if the account has no log. */
    Head requireHead(AccountId account) {
        return head(account).orElseThrow(MailException::noSuchAccount);
    }

    /** As {@link #head(AccountId)}, with the outline. */
    Optional<OutlinedHead> outlinedHead(AccountId account) {
        return head(account, logs::outlinedHead, OutlinedHead::head);
    }

    private <T> Optional<T> head(
            AccountId account, Function<AccountId, Optional<T>> read, Function<T, Head> headOf) {
        boolean wasFrozen = accounts.get(account) == State.FROZEN; // read before the head
        Optional<T> head = read.apply(account).filter(it -> !headOf.apply(it).isClosed());
        if (head.isEmpty()) {
            accounts.remove(account); // deleted accounts are never repaired
        } else if (headOf.apply(head.get()).isFrozen()) {
            if (accounts.put(account, State.FROZEN) == null) {
                report(account, "found earlier or by another node");
            }
        } else if (wasFrozen && accounts.remove(account, State.FROZEN)) {
            reportSound(account);
        }
        return head;
    }

    boolean contains(AccountId account) {
        return accounts.containsKey(account);
    }

    /** Whether the account accepts changes. Reads the head of a damaged one again. */
    boolean isSound(AccountId account) {
        if (contains(account)) {
            freezeIfNoted(account);
            var _ = head(account);
        }
        return !contains(account);
    }

    /** Fails with {@code CORRUPTION} if the account is damaged. */
    void requireSound(AccountId account) {
        if (!isSound(account)) {
            throw new MailException(
                    MailError.CORRUPTION, "The account is damaged and accepts no changes");
        }
    }

    /**
     * Accepts changes again, after a verification found everything correct.
     *
     * @param head read before the verification: a log that was frozen since stays frozen
     */
    void forget(AccountId account, Head head) {
        if (head.isFrozen()) {
            AccountLog.thaw(logs, account);
            accounts.remove(account);
            reportSound(account);
        } else if (accounts.remove(account, State.NOTED)
                || accounts.remove(account, State.TOO_NEW)) {
            reportSound(account);
        }
    }

    private static void reportSound(AccountId account) {
        log.atInfo()
                .addKeyValue("account", account)
                .log("Account is sound again and accepts changes");
    }

    /** Repeats a read, from the head of then, if a new checkpoint has overtaken it. */
    static <T> T readStable(Head first, Supplier<Head> latest, Function<Head, T> read) {
        Head head = first;
        for (int attempt = 0; attempt < CheckpointLimits.LOAD_ATTEMPTS; attempt++) {
            try {
                return read.apply(head);
            } catch (MailException failure) {
                Head now = latest.get();
                if (now.checkpoint().equals(head.checkpoint())) {
                    throw failure;
                }
                head = now;
            }
        }
        throw replaced();
    }
}
