package io.culver.imap.base.fetch;

import io.culver.imap.wire.ArgumentReader;
import io.culver.imap.wire.ResponseWriter;
import io.culver.model.Span;
import java.util.Optional;

/**
 * A requested range of a section's octets. {@code partial} RFC 9051 §6.4.5
 *
 * @param length at least 1
 */
record Partial(long offset, long length) {

    /** {@code [partial]}, {@code partial = "<" number64 "." nz-number64 ">"} */
    static Optional<Partial> parse(ArgumentReader in) {
        if (!in.accept('<')) {
            return Optional.empty();
        }
        long offset = in.number64();
        // Deviates from RFC 9051 §9: an offset alone means the rest, as in Dovecot. Horde sends it.
        if (in.accept('>')) {
            return Optional.of(new Partial(offset, Long.MAX_VALUE));
        }
        if (!in.accept('.')) {
            throw in.error(".");
        }
        long length = in.number64();
        if (length == 0 || !in.accept('>')) {
            throw in.error(length == 0 ? "number above 0" : ">");
        }
        return Optional.of(new Partial(offset, length));
    }

    /** The requested range, cut at the end of the section. */
    Span within(Span section) {
        return section.slice(offset, length);
    }

    static Span within(Optional<Partial> partial, Span section) {
        return partial.map(requested -> requested.within(section)).orElse(section);
    }

    static boolean covers(Optional<Partial> partial, long octets) {
        return partial.isEmpty() || (partial.get().offset == 0 && partial.get().length >= octets);
    }

    /** Responses contain the offset only. */
    void write(ResponseWriter out) {
        out.atom("<").number(offset).atom(">");
    }
}
