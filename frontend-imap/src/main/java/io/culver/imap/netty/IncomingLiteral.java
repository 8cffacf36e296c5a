package io.culver.imap.netty;

import io.culver.imap.limits.ClientLimit;
import io.culver.imap.limits.FrontendLimits;
import io.culver.imap.limits.LimitHits;
import io.culver.imap.protocol.CommandFailedException;
import io.culver.imap.protocol.Status;
import io.culver.imap.session.DisconnectedException;
import io.culver.imap.wire.Frame;
import io.culver.imap.wire.LiteralStream;
import io.culver.model.DataSize;
import io.culver.runtime.Locks;
import io.culver.runtime.Waits;
import io.culver.runtime.memory.TransferClient;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Future;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

/**
 * A message on its way from the event loop, which adds pieces, to the command that reads them. At
 * most about {@link FrontendLimits#STREAM_WINDOW} octets wait here: the event loop stops reading
 * while {@link #isFull}. Thread-safe.
 *
 * <p>A message that fits into one piece wakes its reader once, when the line after it has arrived,
 * too. The event loop watches for a silent client: a wait with a time limit would wake the JVM's
 * timer twice.
 */
final class IncomingLiteral implements LiteralStream {

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final Queue<byte[]> pieces = new ArrayDeque<>();
    private final LiteralHeader header;
    private final MessageControl control;
    private final Duration stallTimeout;
    private final LimitHits hits;

    /** Octets in {@link #pieces}. */
    private int waiting;

    private boolean hasEnded;
    private boolean isDisconnected;

    /**
     * What follows the message in its command, or why that was rejected. At most one is present.
     */
    private Optional<Frame> rest = Optional.empty();

    private Optional<Status> rejection = Optional.empty();
    private boolean isAccepted;

    private boolean isAwaited;
    private boolean isStalled;

    /**
     * When the reader began to wait or the last piece arrived, by {@link MessageControl#nanoTime}.
     */
    private long silentSince;

    private Future<?> nextCheck;

    IncomingLiteral(
            LiteralHeader header, MessageControl control, Duration stallTimeout, LimitHits hits) {
        this.header = header;
        this.control = control;
        this.stallTimeout = stallTimeout;
        this.hits = hits;
        nextCheck = control.after(stallTimeout.toNanos(), this::checkStall);
    }

    @Override
    public DataSize size() {
        return new DataSize(header.size());
    }

    @Override
    public boolean isBinary() {
        return header.isBinary();
    }

    @Override
    public boolean isSynchronizing() {
        return header.isSynchronizing();
    }

    @Override
    public void accept() {
        if (header.isSynchronizing() && !isAccepted) {
            isAccepted = true;
            control.accept();
        }
    }

    @Override
    public Optional<byte[]> next() {
        lock.lock();
        try {
            await(() -> hasEnded || (!isSmall() && !pieces.isEmpty()));
            byte[] piece = isSmall() && pieces.size() > 1 ? takeAll() : pieces.poll();
            if (piece != null) {
                boolean wasFull = isFull();
                waiting -= piece.length;
                TransferClient.current().count(piece.length);
                if (wasFull && !isFull()) {
                    control.resume();
                }
            }
            return Optional.ofNullable(piece);
        } finally {
            lock.unlock();
        }
    }

    private boolean isSmall() {
        return header.size() <= FrontendLimits.STREAM_PIECE;
    }

    private byte[] takeAll() {
        ByteBuffer all = ByteBuffer.allocate(waiting);
        pieces.forEach(all::put);
        pieces.clear();
        return all.array();
    }

    @Override
    public Frame rest() {
        lock.lock();
        try {
            await(() -> rest.isPresent() || rejection.isPresent());
            return rest.orElseThrow(() -> new CommandFailedException(rejection.orElseThrow()));
        } finally {
            lock.unlock();
        }
    }

    private void await(BooleanSupplier condition) {
        if (condition.getAsBoolean()) {
            return;
        }
        TransferClient client = TransferClient.current();
        client.beginWait();
        boolean isEnded;
        try {
            isAwaited = true;
            silentSince = control.nanoTime();
            while (!condition.getAsBoolean()) {
                if (isDisconnected) {
                    throw new DisconnectedException("client has disconnected");
                }
                if (isStalled) {
                    hits.count(ClientLimit.STALL);
                    throw new DisconnectedException("client has stopped sending a literal");
                }
                Waits.until(changed::await, () -> new DisconnectedException("interrupted"));
            }
        } finally {
            isAwaited = false;
            isEnded = !client.endWait();
        }
        if (isEnded) {
            throw new DisconnectedException("client has lost its memory");
        }
    }

    private void checkStall() {
        change(() -> {
            long left = stallTimeout.toNanos() - (isAwaited ? control.nanoTime() - silentSince : 0);
            isStalled = left <= 0;
            if (!isStalled) {
                nextCheck = control.after(left, this::checkStall);
            }
        });
    }

    @Override
    public void finish() {
        lock.lock();
        try {
            pieces.clear();
            waiting = 0;

            if (rest.filter(it -> it.stream().isEmpty()).isPresent()) {
                return; // the whole command has been decoded
            }
        } finally {
            lock.unlock();
        }
        control.finish();
    }

    void add(byte[] piece) {
        change(() -> {
            pieces.add(piece);
            waiting += piece.length;
            silentSince = control.nanoTime();
        });
    }

    /** The last piece has been added. */
    void end() {
        change(() -> hasEnded = true);
    }

    /** What follows the message in its command has arrived. */
    void complete(Frame next) {
        change(() -> rest = Optional.of(next));
    }

    /** What follows the message was rejected. */
    void reject(Status status) {
        change(() -> rejection = Optional.of(status));
    }

    /** Nothing more will arrive. */
    void disconnect() {
        change(() -> isDisconnected = true);
    }

    MessageControl control() {
        return control;
    }

    boolean isFull() {
        return Locks.get(lock, () -> waiting >= FrontendLimits.STREAM_WINDOW);
    }

    private void change(Runnable change) {
        lock.lock();
        try {
            change.run();
            boolean isLast =
                    rest.isPresent() || rejection.isPresent() || isDisconnected || isStalled;
            if (isLast) {
                nextCheck.cancel(false);
            }
            if (isLast || !isSmall()) {
                changed.signalAll();
            }
        } finally {
            lock.unlock();
        }
    }
}
