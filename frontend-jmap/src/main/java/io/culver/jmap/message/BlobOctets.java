package io.culver.jmap.message;

import io.culver.mime.DecodedPart;
import io.culver.model.Span;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.function.Function;

/** The octets of a blob, which can be read any number of times. */
@FunctionalInterface
public interface BlobOctets {
    InputStream open();

    /** Reads the blob up to the end of the span, which must lie within it. */
    default InputStream open(Span span) {
        return Blobs.cut(open(), span);
    }

    /** Reads the whole blob: only decoding gives the exact size of an encoded part. */
    default long size() {
        try (InputStream octets = open()) {
            return octets.transferTo(OutputStream.nullOutputStream());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * A span of a stored message that needs no decoding, so that only what is requested is read.
     */
    record Stored(Function<Span, InputStream> message, Span place) implements BlobOctets {
        @Override
        public InputStream open() {
            return message.apply(place);
        }

        @Override
        public InputStream open(Span span) {
            return message.apply(new Span(place.offset() + span.offset(), span.length()));
        }

        @Override
        public long size() {
            return place.length();
        }
    }

    /** A part of a message, without its transfer encoding. */
    record Part(BlobOctets message, DecodedPart part) implements BlobOctets {
        @Override
        public InputStream open() {
            return part.open(message::open, 0);
        }

        @Override
        public InputStream open(Span span) {
            return Blobs.cut(part.open(message::open, span.offset()), new Span(0, span.length()));
        }

        @Override
        public long size() {
            return part.size(message::open);
        }
    }
}
