package io.culver.node.frame.task;

import io.culver.model.MailError;
import io.culver.model.MailException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/**
 * The accounts whose queues this node works through. Thread-safe. ADR 0070
 *
 * <p>Invariant: the account of each user's open task is known to a holder in the common queue. If a
 * holder falls silent, another node finds the accounts in the rows of the tasks.
 */
final class UserQueues {
    /** Stands for holders that have stopped cleanly. */
    static final String STOPPED = "stopped";

    private final TaskRows rows;
    private final Heartbeats heartbeats;

    /** Shared by starts, during which this node must stay a holder. */
    private final ReadWriteLock holding = new ReentrantReadWriteLock();

    /** Ids, in the order of their turns. */
    private final SequencedSet<String> waiting = new LinkedHashSet<>();

    /** Sections that may have tasks of holders that are gone. */
    private final Set<Long> unsearched = new ConcurrentSkipListSet<>();

    UserQueues(TaskRows rows, Heartbeats heartbeats) {
        this.rows = rows;
        this.heartbeats = heartbeats;
    }

    /** Queues a task unless it waits already, and returns its row. Fails with {@code LIMIT}. */
    TaskRow start(TaskQueue.Request request, TaskRow.Work work) {
        if (size() >= TaskLimits.WAITING_USERS) {
            throw new MailException(MailError.LIMIT, "too many tasks are waiting: try again later");
        }
        holding.readLock().lock();
        try {
            return rows.addIfAbsent(TaskRow.waiting(enter(request), work));
        } finally {
            add(request.account().orElseThrow());
            holding.readLock().unlock();
        }
    }

    private long enter(TaskQueue.Request request) {
        request.account().ifPresent(rows::deleteQueueIfDamaged);
        TaskQueue own = rows.queueOf(request.account());
        if (own.find(request).isPresent()) {
            hold();
            return own.find(request).orElseThrow().number();
        }
        own.requireRoom(request);
        long number = rows.changeQueue(it -> it.withHolder(heartbeats.node()).numbering()).last();
        return rows.changeQueueOf(request.account(), it -> it.with(request, number))
                .find(request)
                .orElseThrow()
                .number();
    }

    private void hold() {
        rows.changeQueue(it -> it.withHolder(heartbeats.node()));
    }

    synchronized void add(String account) {
        waiting.add(account);
    }

    synchronized String take() {
        return waiting.removeFirst();
    }

    synchronized int size() {
        return waiting.size();
    }

    /** Takes the accounts of holders that are gone. */
    void adopt(TaskQueue common, Set<String> silent) {
        List<String> gone =
                common.holders().stream()
                        .filter(it -> it.equals(STOPPED) || silent.contains(it))
                        .toList();
        if (!gone.isEmpty()) {
            // First, so that a holder that stops during the search leaves a new mark.
            TaskQueue now =
                    rows.changeQueue(it -> it.withoutHolders(gone).withHolder(heartbeats.node()));
            unsearched.addAll(now.sections());
        } else if (size() > 0 && !common.holders().contains(heartbeats.node())) {
            hold();
        }
        for (long section : List.copyOf(unsearched)) {
            rows.in(section, Long.MAX_VALUE)
                    .filter(it -> !it.state().hasEnded())
                    .forEach(it -> it.work().accountId().ifPresent(this::add));
            unsearched.remove(section);
        }
    }

    /**
     * Ceases to be a holder, unless tasks wait or are being started. To be called while none runs.
     */
    void restIfIdle(TaskQueue common) {
        if (common.holders().contains(heartbeats.node()) && holding.writeLock().tryLock()) {
            try {
                if (size() == 0) {
                    rows.changeQueue(it -> it.withoutHolders(List.of(heartbeats.node())));
                }
            } finally {
                holding.writeLock().unlock();
            }
        }
    }

    /** Lets another node take the accounts at once. To be called when no task runs any more. */
    void leave() {
        if (size() > 0) {
            rows.changeQueue(
                    it -> it.withoutHolders(List.of(heartbeats.node())).withHolder(STOPPED));
        }
    }
}
