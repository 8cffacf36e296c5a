package io.culver.node.frame.task;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.MailError;
import io.culver.model.MailException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class QueueChangesTest {
    private final Semaphore gate = new Semaphore(0);
    private final List<TaskQueue> written = new CopyOnWriteArrayList<>();
    private final QueueChanges changes = new QueueChanges(this::store);

    /** Each write first loses against another node. */
    private void store(UnaryOperator<TaskQueue> change) {
        gate.acquireUninterruptibly();
        var _ = change.apply(TaskQueue.EMPTY);
        written.add(change.apply(written.isEmpty() ? TaskQueue.EMPTY : written.getLast()));
    }

    private long start(int index) {
        var request =
                new TaskQueue.Request(
                        "count", "operator", false, false, "work " + index, Optional.empty());
        return changes.apply(it -> it.with(request, Optional.empty()))
                .find(request)
                .orElseThrow()
                .number();
    }

    @Test
    void startsThatWaitShareOneWriteAndOnlyTheOneBeyondTheBoundIsRefused() throws Exception {
        int most = TaskLimits.OPEN_OF_ADMINISTRATOR;
        List<FutureTask<Long>> starts =
                IntStream.rangeClosed(0, most)
                        .mapToObj(it -> new FutureTask<>(() -> start(it)))
                        .toList();
        for (FutureTask<Long> it : starts) {
            Thread thread = Thread.ofVirtual().start(it);
            eventually(() -> thread.getState() == Thread.State.WAITING);
        }

        gate.release(starts.size());

        for (int i = 0; i < most; i++) {
            assertEquals(i + 1L, starts.get(i).get());
        }
        Throwable refusal =
                assertThrows(ExecutionException.class, starts.getLast()::get).getCause();
        assertTrue(refusal instanceof MailException it && it.error() == MailError.LIMIT);
        assertEquals(List.of(1, most), written.stream().map(it -> it.open().size()).toList());
    }
}
