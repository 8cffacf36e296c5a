package io.culver.mailbox.watch;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.limits.MailboxLimit;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mailbox.owner.AccountListeners;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.model.AccountId;
import io.culver.model.MailboxId;
import io.culver.model.ModSeq;
import io.culver.runtime.Locks;
import io.culver.runtime.Waits;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The accounts that one front end watches, and the notices that wait to be sent to it. Changes of
 * the same account are merged, so that a slow front end takes only bounded memory.
 *
 * <p>Invariant: every change of a watched account is followed by a notice with its mod-sequence or
 * a higher one, unless the watch ends before. Thread-safe.
 */
public final class Watch implements AutoCloseable {
    /**
     * Notices that wait for a front end, besides changes: those of hundreds of changed passwords.
     */
    private static final int URGENT_NOTICES = 1_000;

    private final String frontEnd;
    private final AccountOwners owners;
    private final WatchSchedule schedule;
    private final WatchMetrics metrics;
    private final Consumer<Watch> onClose;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final Map<AccountId, Followed> followed = new HashMap<>();
    private final Map<AccountId, Notice.Changed> waiting = new LinkedHashMap<>();

    /** Notices that concern no change. */
    private final Deque<Notice> urgent = new ArrayDeque<>();

    /** Finds the changes that were made before a subscription. */
    private final CheckQueue unchecked;

    private boolean isLeaving;
    private boolean isClosed;

    /** A watched account, and the last change that was announced. */
    private static final class Followed {
        private final AccountListeners.Listening listening;
        private ModSeq announced;

        private Followed(AccountListeners.Listening listening, ModSeq announced) {
            this.listening = listening;
            this.announced = announced;
        }
    }

    /**
     * Watches no account yet.
     *
     * @param threads read logs
     * @param onClose called once this is closed
     */
    Watch(
            String frontEnd,
            AccountOwners owners,
            WatchSchedule schedule,
            Executor threads,
            WatchMetrics metrics,
            Consumer<Watch> onClose) {
        this.frontEnd = frontEnd;
        this.owners = owners;
        this.schedule = schedule;
        unchecked = new CheckQueue(threads, schedule::retry);
        this.metrics = metrics;
        this.onClose = onClose;
    }

    /**
     * Watches an account: changes after {@code since} become notices, including those already made.
     * Fails with {@code LIMIT} for too many accounts.
     */
    public void subscribe(AccountId account, ModSeq since) {
        lock.lock();
        try {
            if (isClosed) {
                return;
            }
            Followed known = followed.get(account);
            if (known == null) {
                follow(account, since);
            }
            if (known == null && owners.isLoadedAt(account, since)) {
                // Only another node can have made a later change. Most polls end before this check.
                schedule.addToNextSecond(account);
            } else if (known == null || known.announced.isAfter(since)) {
                // Front ends repeat a subscription whenever they renew the grant of a login.
                unchecked.add(account, () -> check(account, since));
            }
        } finally {
            lock.unlock();
        }
    }

    private void follow(AccountId account, ModSeq since) {
        if (followed.size() >= MailboxLimits.WATCHED_ACCOUNTS) {
            throw MailboxLimit.WATCHED_ACCOUNTS.refusal();
        }
        followed.put(account, new Followed(listen(account), since));
        schedule.add(account, this);
    }

    private AccountListeners.Listening listen(AccountId account) {
        return owners.listeners()
                .listen(
                        account,
                        (seq, mailboxes) ->
                                note(
                                        new Notice.Changed(
                                                account, seq, mailboxes, System.nanoTime())));
    }

    /** The last change of the account that was announced; absent if it is not watched. */
    Optional<ModSeq> announced(AccountId account) {
        return Locks.get(
                lock, () -> Optional.ofNullable(followed.get(account)).map(it -> it.announced));
    }

    /**
     * Runs without this watch's lock: the account holds a lock of its own while it notifies
     * listeners, which then take this one.
     */
    private void check(AccountId account, ModSeq since) {
        owners.changedSince(account, since).ifPresent(state -> announce(account, since, state));
    }

    /** Announces the changes that this state has after {@code since}, if any. */
    void announce(AccountId account, ModSeq since, AccountState state) {
        if (state.seq().isAfter(since)) {
            Set<MailboxId> mailboxes =
                    state.mailboxes().stream()
                            .filter(mailbox -> mailbox.highestModSeq().isAfter(since))
                            .map(MailboxState::id)
                            .collect(Collectors.toSet());
            note(new Notice.Changed(account, state.seq(), mailboxes, System.nanoTime()));
        }
    }

    private void note(Notice.Changed event) {
        lock.lock();
        try {
            Followed account = followed.get(event.account());
            if (account != null) {
                account.announced =
                        event.seq().isAfter(account.announced) ? event.seq() : account.announced;
                waiting.merge(event.account(), event, Notice.Changed::and);
                changed.signal();
            }
        } finally {
            lock.unlock();
        }
    }

    /** Stops watching an account. */
    public void unsubscribe(AccountId account) {
        lock.lock();
        try {
            Followed removed = followed.remove(account);
            if (removed != null) {
                release(account, removed);
            }
        } finally {
            lock.unlock();
        }
    }

    private void release(AccountId account, Followed removed) {
        removed.listening.close();
        schedule.remove(account, this);
        waiting.remove(account);
        unchecked.remove(account);
    }

    /**
     * Sends a notice that concerns no change, before all changes that wait. A front end that does
     * not read is disconnected: otherwise it might miss the end of a session.
     */
    void send(Notice notice) {
        lock.lock();
        try {
            if (urgent.size() >= URGENT_NOTICES) {
                isClosed = true;
            } else if (!isClosed) {
                urgent.addLast(notice);
            }
            changed.signal();
        } finally {
            lock.unlock();
        }
    }

    /**
     * Waits for the next notice. Empty once this is closed, or when this node is leaving and none
     * waits. For one caller.
     */
    public Optional<Notice> next() {
        lock.lock();
        try {
            while (waiting.isEmpty() && urgent.isEmpty() && !isClosed && !isLeaving) {
                if (!Waits.until(changed::await)) {
                    return Optional.empty();
                }
            }
            if (isClosed) {
                return Optional.empty();
            }
            return urgent.isEmpty() ? nextChange() : Optional.of(urgent.removeFirst());
        } finally {
            lock.unlock();
        }
    }

    private Optional<Notice> nextChange() {
        if (waiting.isEmpty()) {
            return Optional.empty();
        }
        Notice.Changed oldest = waiting.values().iterator().next();
        waiting.remove(oldest.account());
        metrics.sent(oldest.since());
        return Optional.of(oldest);
    }

    /** Asks the front end to watch its accounts elsewhere, as this node is stopping. */
    void leave() {
        lock.lock();
        try {
            isLeaving = true;
            changed.signal();
        } finally {
            lock.unlock();
        }
    }

    /** Whether the front end must watch its accounts elsewhere. */
    public boolean isLeaving() {
        return Locks.get(lock, () -> isLeaving);
    }

    /** The front end's name for operators. */
    public String frontEnd() {
        return frontEnd;
    }

    int accounts() {
        return Locks.get(lock, followed::size);
    }

    @Override
    public void close() {
        lock.lock();
        try {
            isClosed = true;
            followed.forEach(this::release);
            followed.clear();
            changed.signal();
        } finally {
            lock.unlock();
        }
        onClose.accept(this);
    }
}
