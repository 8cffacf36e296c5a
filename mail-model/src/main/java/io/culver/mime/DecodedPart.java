package io.culver.mime;

import io.culver.mime.DecodingInputStream.Position;
import io.culver.model.Span;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;

/**
 * A body part without its transfer encoding, which can be read from any offset. It remembers places
 * in the encoded octets, so that reading the part in pieces costs about as much as reading it
 * whole. Thread-safe. RFC 2045 §6
 */
public final class DecodedPart {
    /** Decoded octets between two remembered places. */
    static final int STEP = 8 << 10;

    /** The heap of one place. */
    private static final int PLACE_OCTETS = 96;

    private final TransferEncoding encoding;
    private final Span body;

    /** By their decoded offsets; the encoded ones are within the body. */
    private final NavigableMap<Long, Position> places =
            new ConcurrentSkipListMap<>(Map.of(0L, new Position(0, 0)));

    /** Negative until a stream has reached the end. */
    private volatile long size = -1;

    /** Creates the part that has this place in its message. */
    public DecodedPart(TransferEncoding encoding, Span body) {
        this.encoding = encoding;
        this.body = body;
    }

    /** The most heap that this will take. */
    public int weight() {
        return Math.toIntExact(
                PLACE_OCTETS
                        * (3 + (encoding == TransferEncoding.IDENTITY ? 0 : body.length() / STEP)));
    }

    /**
     * The number of decoded octets. Decodes what has not been decoded before.
     *
     * @param message opens a span of the message
     */
    public long size(Function<Span, InputStream> message) {
        if (encoding == TransferEncoding.IDENTITY) {
            return body.length();
        }
        if (size < 0) {
            try (InputStream rest = open(message, places.lastKey())) {
                rest.transferTo(OutputStream.nullOutputStream());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return size;
    }

    /**
     * The decoded octets from an offset on; none if it is beyond the end. Otherwise as {@link
     * #size}.
     */
    public InputStream open(Function<Span, InputStream> message, long offset) {
        if (encoding == TransferEncoding.IDENTITY) {
            return message.apply(rest(Math.min(offset, body.length())));
        }
        Map.Entry<Long, Position> place = Objects.requireNonNull(places.floorEntry(offset));
        InputStream encoded = message.apply(rest(place.getValue().encoded()));
        DecodingInputStream decoder =
                encoding == TransferEncoding.BASE64
                        ? new Base64InputStream(encoded, place.getValue().state())
                        : new QuotedPrintableInputStream(encoded);
        return new Reading(decoder, place.getValue().encoded(), place.getKey(), offset);
    }

    private Span rest(long skipped) {
        return new Span(body.offset() + skipped, body.length() - skipped);
    }

    /** Remembers the places that it passes. */
    private final class Reading extends InputStream {
        private final DecodingInputStream decoder;
        private final long encodedStart;
        private final long first;
        private long at;
        private long nextPlace;

        Reading(DecodingInputStream decoder, long encodedStart, long start, long first) {
            this.decoder = decoder;
            this.encodedStart = encodedStart;
            this.first = first;
            at = start;
            nextPlace = start + STEP;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            if (at < first) {
                skipToFirst();
            }
            return decode(target, offset, length);
        }

        private void skipToFirst() throws IOException {
            byte[] skipped = new byte[STEP];
            int count = 0;
            while (at < first && count >= 0) {
                count = decode(skipped, 0, (int) Math.min(STEP, first - at));
            }
        }

        /** Stops at the next place. Streams agree on the places, as each begins at one. */
        private int decode(byte[] target, int offset, int length) throws IOException {
            int count =
                    decoder.read(
                            target, offset, (int) Math.min(length, Math.max(1, nextPlace - at)));
            if (count < 0) {
                size = at;
                return count;
            }
            at += count;
            if (at >= nextPlace) {
                decoder.position().ifPresent(this::remember);
            }
            return count;
        }

        private void remember(Position position) {
            places.putIfAbsent(
                    at, new Position(encodedStart + position.encoded(), position.state()));
            nextPlace = at + STEP;
        }

        @Override
        public void close() throws IOException {
            decoder.close();
        }
    }
}
