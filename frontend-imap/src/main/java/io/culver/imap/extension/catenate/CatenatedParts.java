package io.culver.imap.extension.catenate;

import io.culver.imap.base.fetch.StoredSection;
import io.culver.imap.limits.ClientLimit;
import io.culver.imap.limits.FrontendLimits;
import io.culver.imap.limits.LimitHits;
import io.culver.model.DataSize;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.runtime.memory.Lease;
import io.culver.runtime.memory.TransferMemory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/**
 * The parts of one message, collected until the last has arrived. New text is held in memory; of
 * stored parts, only the positions are.
 */
final class CatenatedParts {
    /** The heap of a piece beside its octets, which counts if a client sends them one by one. */
    private static final int PIECE_OCTETS = 32;

    private final UrlResolver urls;
    private final DataSize largest;
    private final Lease lease;
    private final LimitHits hits;
    private final List<Part> parts = new ArrayList<>();
    private long octets;
    private long texts;
    private long held;

    @FunctionalInterface
    private interface Part {
        void writeTo(Consumer<byte[]> out);
    }

    /**
     * @param largest the maximum size of the message
     * @param lease grows with the parts that have arrived
     */
    CatenatedParts(UrlResolver urls, DataSize largest, Lease lease, LimitHits hits) {
        this.urls = urls;
        this.largest = largest;
        this.lease = lease;
        this.hits = hits;
    }

    /** Adds a text of this size, and returns the consumer of its octets. */
    Consumer<byte[]> addText(DataSize size) {
        grow(size);
        texts += size.octets();
        if (texts > FrontendLimits.CATENATED_TEXTS) {
            throw new MailException(MailError.TOO_BIG, "the texts are too large to be assembled");
        }
        List<byte[]> pieces = new ArrayList<>();
        parts.add(pieces::forEach);
        return piece -> {
            hold(PIECE_OCTETS + piece.length);
            pieces.add(piece);
        };
    }

    private void hold(long more) {
        held += more;
        if (!lease.hold(held)) {
            hits.count(ClientLimit.CATENATED_TEXTS);
            throw TransferMemory.refusal();
        }
    }

    /** Adds the message or part that this URL names; fails with BADURL if there is none. */
    void addStored(String url) {
        StoredSection section = urls.find(url);
        grow(section.size());
        hold(url.length()); // an upper bound for the names of header fields in the section
        parts.add(out -> urls.read(section, out));
    }

    private void grow(DataSize part) {
        octets += part.octets();
        if (octets > largest.octets()) {
            throw new MailException(MailError.TOO_BIG, "the assembled message is too large");
        }
        if (parts.size() == FrontendLimits.CATENATED_PARTS) {
            throw new MailException(
                    MailError.LIMIT, "More than " + FrontendLimits.CATENATED_PARTS + " parts");
        }
    }

    DataSize size() {
        return new DataSize(octets);
    }

    void writeTo(Consumer<byte[]> out) {
        parts.forEach(part -> part.writeTo(piece -> divide(piece, out)));
    }

    /** Divides the octets, because the store accepts pieces only up to a maximum size. */
    private static void divide(byte[] octets, Consumer<byte[]> out) {
        for (int from = 0; from < octets.length; from += FrontendLimits.STREAM_PIECE) {
            int to = Math.min(octets.length, from + FrontendLimits.STREAM_PIECE);
            out.accept(Arrays.copyOfRange(octets, from, to));
        }
    }
}
