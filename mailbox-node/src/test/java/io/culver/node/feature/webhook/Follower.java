package io.culver.node.feature.webhook;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.feature.webhook.feed.EventLimits;
import io.culver.node.frame.api.Caller;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Gatherers;

/** A client of {@code event follow}. */
final class Follower implements AutoCloseable {
    private final BlockingQueue<FollowEvents.Batch> batches = new LinkedBlockingQueue<>();
    private final FutureTask<FollowEvents.Batch> stream;
    private final FollowEvents operation;
    private final List<EventReceipt> receipts = new ArrayList<>();

    Follower(EventNode node, String name, String domain) throws InterruptedException {
        this(node, name, domain, Optional.empty(), _ -> {});
    }

    Follower(
            EventNode node,
            String name,
            String domain,
            Optional<String> share,
            Consumer<FollowEvents.Batch> afterEach)
            throws InterruptedException {
        operation = new FollowEvents(new ReceiverName(name), EventNode.domain(domain), share);
        stream =
                new FutureTask<>(() ->
                        operation.run(
                                node.callBy(Caller.OPERATOR),
                                it -> {
                                    batches.add(it);
                                    afterEach.accept(it);
                                }));
        Thread.startVirtualThread(stream);
        assertEquals(List.of(), next().events(), "the first line comes at once");
    }

    FollowEvents.Batch next() throws InterruptedException {
        FollowEvents.Batch batch =
                Objects.requireNonNull(batches.poll(1, TimeUnit.MINUTES), "no line");
        batch.receipt().ifPresent(receipts::add);
        return batch;
    }

    /** Reads lines until they have this many events. */
    List<Event> take(int count) throws InterruptedException {
        List<Event> events = new ArrayList<>();
        for (int empty = 0; events.size() < count; ) {
            List<Event> more = next().events();
            empty = more.isEmpty() ? empty + 1 : 0;
            assertTrue(empty < 4, () -> "only " + events.size() + " events");
            events.addAll(more);
        }
        return events;
    }

    /** Confirms all lines that were read. */
    void confirm(EventNode node) {
        receipts.stream()
                .gather(Gatherers.windowFixed(EventLimits.RECEIPTS))
                .forEach(some ->
                        node.run(new ConfirmEvents(operation.name(), operation.domain(), some)));
        receipts.clear();
    }

    /** Waits for the error with which the stream ends. */
    MailError end() {
        return ((MailException)
                        Objects.requireNonNull(
                                assertThrows(
                                                ExecutionException.class,
                                                () -> stream.get(1, TimeUnit.MINUTES))
                                        .getCause()))
                .error();
    }

    @Override
    public void close() {
        stream.cancel(true);
    }
}
