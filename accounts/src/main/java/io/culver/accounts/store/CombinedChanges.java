package io.culver.accounts.store;

import io.culver.runtime.WritePermit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiConsumer;

/**
 * Lets the threads of a node that change the same row share one write. Thread-safe.
 *
 * @param <C> a change, which receives its own outcome
 */
public final class CombinedChanges<K, C> {
    private final Map<K, Line> lines = new ConcurrentHashMap<>();
    private final BiConsumer<K, List<C>> writer;

    /**
     * Has nothing waiting.
     *
     * @param writer makes the changes in their order; if it throws, all of them fail
     */
    public CombinedChanges(BiConsumer<K, List<C>> writer) {
        this.writer = writer;
    }

    /** Returns when this thread or another one has written the change. */
    public void write(K key, C change) {
        Line line =
                lines.compute(
                        key,
                        (_, known) ->
                                Objects.requireNonNullElseGet(known, () -> new Line()).entered());
        try {
            line.write(key, change);
        } finally {
            lines.computeIfPresent(key, (_, it) -> --it.threads == 0 ? null : it);
        }
    }

    private final class Group {
        private final List<C> changes = new ArrayList<>();
        private final List<WritePermit> permits = new ArrayList<>();
        private boolean isTaken;
        private Optional<RuntimeException> failure = Optional.empty();
    }

    private final class Line {
        private final Lock turn = new ReentrantLock(true);
        private Group open = new Group();
        private int threads;

        Line entered() {
            threads++;
            return this;
        }

        private synchronized Group join(C change) {
            open.changes.add(change);
            open.permits.add(WritePermit.current());
            return open;
        }

        private synchronized void closeGroup() {
            open.isTaken = true;
            open = new Group();
        }

        void write(K key, C change) {
            WritePermit.current().require(); // or it would make the others fail
            Group group = join(change);
            turn.lock();
            try {
                if (!group.isTaken) {
                    closeGroup();
                    WritePermit.allOf(group.permits).run(() -> writer.accept(key, group.changes));
                }
            } catch (RuntimeException e) {
                group.failure = Optional.of(e);
            } finally {
                turn.unlock();
            }
            if (group.failure.isPresent()) {
                throw group.failure.get();
            }
        }
    }
}
