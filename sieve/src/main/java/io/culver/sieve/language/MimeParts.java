package io.culver.sieve.language;

import io.culver.mime.HeaderBlock;
import io.culver.mime.HeaderField;
import io.culver.mime.MessageInput;
import io.culver.mime.MimeLimits;
import io.culver.model.BodyPart;
import io.culver.model.Span;
import io.culver.model.UncheckedIo;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The parts of the message, and the one that a loop has reached. Parts have numbers in depth-first
 * order; 0 is the message itself. RFC 5703 §3
 */
public final class MimeParts implements AutoCloseable {
    private static final int OUTSIDE_LOOPS = -1;

    /** Steps for visiting a part. */
    private static final int STEPS_EACH = 16;

    /** Octets of the message that are skipped in one step. */
    private static final int SKIPPED_IN_STEP = 16;

    private final Run run;
    private final List<BodyPart> parts = new ArrayList<>();

    /** For each part, the number after its last descendant. */
    private final List<Integer> ends = new ArrayList<>();

    /** The octets of all headers but the message's own; empty until one is needed. */
    private final List<byte[]> headers = new ArrayList<>();

    private int current = OUTSIDE_LOOPS;

    /** Stays open between reads, as loops mostly read in ascending order. */
    private InputStream message = InputStream.nullInputStream();

    private MessageInput input = new MessageInput(message);
    private long readUpTo = Long.MAX_VALUE;

    MimeParts(Run run) {
        this.run = run;
        add(run.delivery().message().structure());
    }

    /** Recurses no deeper than {@link MimeLimits#DEPTH_MAX}. */
    private void add(BodyPart part) {
        int number = parts.size();
        parts.add(part);
        ends.add(number);
        switch (part) {
            case BodyPart.Leaf _ -> {}
            case BodyPart.Multipart multipart -> multipart.parts().forEach(this::add);
            case BodyPart.Embedded embedded -> add(embedded.content());
        }
        ends.set(number, parts.size());
    }

    /**
     * Runs a block for all parts; inside a loop, for the descendants of its part. Ends at the first
     * result that is not {@code NEXT}, and returns it.
     */
    public Command.Flow forEach(Command block) {
        int outer = current;
        int end = ends.get(Math.max(outer, 0));
        Command.Flow flow = Command.Flow.NEXT;
        for (int part = outer + 1; part < end && flow == Command.Flow.NEXT; part++) {
            current = part;
            flow = block.run(run);
        }
        current = outer;
        return flow;
    }

    /** The part of the innermost loop; outside of loops, the message. */
    public BodyPart current() {
        return parts.get(Math.max(current, 0));
    }

    /** The numbers of the {@link #current} part and, if wanted, of its descendants. */
    public IntStream numbers(boolean withDescendants) {
        int first = Math.max(current, 0);
        return IntStream.range(first, withDescendants ? ends.get(first) : first + 1);
    }

    /** The fields with this name in the header of a part. */
    public List<HeaderField> fields(int part, String name) {
        if (part == 0) {
            return run.header().all(run, name);
        }
        if (headers.isEmpty()) {
            readHeaders();
        }
        byte[] header = headers.get(part - 1);
        run.spend((long) STEPS_EACH + header.length + name.length());
        List<HeaderField> similar = HeaderBlock.of(header, name).fields();
        run.spend((long) STEPS_EACH * similar.size());
        return MailHeader.named(run, similar, name);
    }

    private void readHeaders() {
        int left = MimeLimits.HEADERS_OCTETS_MAX;
        try {
            for (BodyPart part : parts.subList(1, parts.size())) {
                byte[] header = read(part.header(), left).readAllBytes();
                headers.add(header);
                left -= header.length;
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The first octets of a span of the message, which can be read until the next call. */
    public InputStream read(Span span, long octetsMax) throws IOException {
        long length = Math.min(span.length(), octetsMax);
        if (length == 0) {
            return InputStream.nullInputStream();
        }
        if (span.offset() < readUpTo) {
            message.close();
            message = run.delivery().content().open();
            input = new MessageInput(message);
            readUpTo = 0;
        }
        run.spend(length + (span.offset() - readUpTo) / SKIPPED_IN_STEP);
        readUpTo = span.offset() + length;
        return input.span(new Span(span.offset(), length));
    }

    @Override
    public void close() {
        UncheckedIo.run(message::close);
    }
}
