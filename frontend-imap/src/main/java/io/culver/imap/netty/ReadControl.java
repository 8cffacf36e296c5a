package io.culver.imap.netty;

import io.culver.imap.limits.FrontendLimits;
import io.culver.imap.session.Input;
import io.netty.channel.Channel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;

/**
 * Passes what a client sends to its {@link InputQueue}, and reads from the socket only while there
 * is room. Confined to the event loop, except where a method says otherwise.
 */
final class ReadControl {

    private final Channel channel;
    private final InputQueue queue;
    private final Predicate<Input> isReady;

    /**
     * Inputs of the current read, which are enqueued together: a command must know whether one with
     * message numbers follows it.
     */
    private final List<Input> arrived = new ArrayList<>(2);

    /** Whether the socket is not read because too many commands wait. */
    private final AtomicBoolean isStopped = new AtomicBoolean();

    /**
     * @param isReady whether the event loop can answer an input itself, which saves two changes of
     *     thread
     */
    ReadControl(Channel channel, InputQueue queue, Predicate<Input> isReady) {
        this.isReady = isReady;
        this.channel = channel;
        this.queue = queue;
    }

    void add(Input input) {
        arrived.add(input);
    }

    void enqueueArrived() {
        List<Input> inputs = List.copyOf(arrived);
        arrived.clear();
        if (inputs.size() != 1 || !queue.handleNow(inputs.getFirst(), isReady)) {
            queue.addAll(inputs);
        }
    }

    /** Enqueues what has arrived, and decides whether to read more. */
    void endRead(FrameDecoder decoder, TransportLayers layers) {
        enqueueArrived();
        isStopped.set(true); // before the check, so that the session cannot miss it
        boolean hasRoom = !isQueueFull();
        if (hasRoom) {
            isStopped.set(false);
        }
        if (hasRoom && decoder.isHeldByFullQueue()) {
            resume(); // the queue has been emptied in between, and may be idle
        }
        channel.config().setAutoRead(hasRoom && !layers.isDecompressing() && decoder.wantsMore());
    }

    boolean isQueueFull() {
        return queue.size() + arrived.size() >= FrontendLimits.QUEUED_COMMANDS;
    }

    /** Whether everything that the client has sent has been answered. */
    boolean isSettled() {
        return arrived.isEmpty() && queue.isSettled();
    }

    /** Resumes reading if a queue that was full has room again. Thread-safe. */
    void resumeIfRoom() {
        if (isStopped.get() && queue.size() <= FrontendLimits.QUEUED_COMMANDS / 2) {
            resume();
        }
    }

    /** Thread-safe. */
    void resume() {
        channel.eventLoop()
                .execute(() -> channel.pipeline().fireUserEventTriggered(Resume.READING));
    }
}
