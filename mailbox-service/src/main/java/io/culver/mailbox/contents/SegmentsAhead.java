package io.culver.mailbox.contents;

import io.culver.mailbox.ingest.IntactChunk;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.model.ContentRange;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.runtime.Parallel;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;

/**
 * Reads a long list of ranges in segments, several at once. Each takes up to four round trips to
 * the store, which a download would otherwise wait for. For one call.
 */
final class SegmentsAhead {
    /** Reads ranges in order, on the caller's thread. */
    @FunctionalInterface
    interface Reader {
        void read(int from, int to, ReadContents.Sink out);
    }

    /**
     * The ranges from one index to before another.
     *
     * @param octets their size, but no more than one above {@link MailboxLimits#SEGMENT_OCTETS}
     */
    private record Segment(int from, int to, int octets) {
        boolean fitsInMemory() {
            return octets <= MailboxLimits.SEGMENT_OCTETS;
        }
    }

    private record Begun(Segment segment, Future<Recording> read) {}

    private final Reader reader;
    private final ExecutorService threads;
    private final Semaphore room;
    private final List<Segment> segments;
    private final Deque<Begun> begun = new ArrayDeque<>();

    /** The first segment that is neither sent nor begun. */
    private int next;

    /** Of those that are begun. */
    private int octets;

    /**
     * @param room has a permit for each octet that all calls together may read ahead
     */
    SegmentsAhead(
            List<ContentRange> ranges, Reader reader, ExecutorService threads, Semaphore room) {
        this.reader = reader;
        this.threads = threads;
        this.room = room;
        segments = divide(ranges);
    }

    /** A large range is a segment by itself, but those that do not fit in memory stay together. */
    private static List<Segment> divide(List<ContentRange> ranges) {
        List<Segment> segments = new ArrayList<>();
        for (int i = 0; i < ranges.size(); i++) {
            long length = ranges.get(i).span().length();
            var alone =
                    new Segment(i, i + 1, (int) Math.min(length, MailboxLimits.SEGMENT_OCTETS + 1));
            boolean isSameMessage =
                    i > 0 && ranges.get(i).email().equals(ranges.get(i - 1).email());
            if (i > 0 && joins(segments.getLast(), alone, isSameMessage)) {
                Segment last = segments.removeLast();
                int octets = last.fitsInMemory() ? last.octets + alone.octets : last.octets;
                segments.add(new Segment(last.from, alone.to, octets));
            } else {
                segments.add(alone);
            }
        }
        return segments;
    }

    private static boolean joins(Segment last, Segment alone, boolean isSameMessage) {
        // Two segments would each read a chunk that ranges of one message share.
        int most = isSameMessage ? MailboxLimits.SEGMENT_OCTETS : MailboxLimits.BEGINNINGS_OCTETS;
        return last.fitsInMemory() ? last.octets + alone.octets <= most : !alone.fitsInMemory();
    }

    void sendAll(ReadContents.Sink out) {
        try {
            while (!begun.isEmpty() || next < segments.size()) {
                if (begun.isEmpty()) {
                    Segment segment = segments.get(next++);
                    beginMore();
                    reader.read(segment.from, segment.to, out);
                } else {
                    Reads.await(begun.getFirst().read).replay(out);
                    release(begun.removeFirst().segment.octets);
                    beginMore();
                }
            }
        } finally {
            release(octets);
        }
    }

    private void release(int sent) {
        octets -= sent;
        room.release(sent);
    }

    private void beginMore() {
        while (next < segments.size() && reserve(segments.get(next))) {
            Segment segment = segments.get(next++);
            begun.add(new Begun(segment, Parallel.begin(threads, () -> record(segment))));
        }
    }

    private boolean reserve(Segment segment) {
        boolean isReserved =
                segment.fitsInMemory()
                        && octets + segment.octets <= MailboxLimits.READ_AHEAD_OCTETS
                        && room.tryAcquire(segment.octets);
        octets += isReserved ? segment.octets : 0;
        return isReserved;
    }

    private Recording record(Segment segment) {
        var recording = new Recording();
        try {
            reader.read(segment.from, segment.to, recording);
        } catch (MailException failure) {
            recording.failure = Optional.of(failure);
        }
        return recording;
    }

    /** The pieces of a segment, and the failure that may have followed them. */
    private static final class Recording implements ReadContents.Sink {
        private final Deque<Consumer<ReadContents.Sink>> pieces = new ArrayDeque<>();
        private Optional<MailException> failure = Optional.empty();

        @Override
        public void accept(int index, Octets piece, boolean isLast) {
            pieces.add(out -> out.accept(index, piece, isLast));
        }

        @Override
        public void acceptWhole(int index, IntactChunk chunk, boolean isLast) {
            pieces.add(out -> out.acceptWhole(index, chunk, isLast));
        }

        void replay(ReadContents.Sink out) {
            while (!pieces.isEmpty()) {
                pieces.remove().accept(out);
            }
            if (failure.isPresent()) {
                throw failure.get();
            }
        }
    }
}
