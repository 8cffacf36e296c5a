package io.culver.imap.base.fetch;

import io.culver.imap.store.EarlyContents;
import io.culver.model.EmailId;
import io.culver.model.MessageRow;
import io.culver.model.PartialMeta;
import io.culver.model.Span;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** What has come with the rows of one FETCH. */
final class KeptContents implements EarlyContents {
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Kept(long offset, byte[] octets) {}

    private final Optional<Excerpt> excerpt;
    private final Map<EmailId, Kept> kept = new HashMap<>();
    private final Map<EmailId, PartialMeta> structures = new HashMap<>();

    KeptContents(Optional<Excerpt> excerpt) {
        this.excerpt = excerpt;
    }

    @Override
    public Optional<Excerpt> excerpt() {
        return excerpt;
    }

    @Override
    public void octets(EmailId email, long offset, byte[] octets) {
        kept.put(email, new Kept(offset, octets));
    }

    @Override
    public void structure(EmailId email, PartialMeta meta) {
        structures.put(email, meta);
    }

    Optional<PartialMeta> structureOf(EmailId email) {
        return Optional.ofNullable(structures.get(email));
    }

    /** Whether the message or its excerpt has come. */
    boolean has(EmailId email) {
        return kept.containsKey(email);
    }

    /**
     * Empty unless all of these octets have come. Those beyond the end of the message are left out.
     */
    Optional<byte[]> read(MessageRow row, Span span) {
        Kept here = kept.get(row.email());
        if (here == null) {
            return Optional.empty();
        }
        long size = row.size().octets();
        long first = Math.min(span.offset(), size) - here.offset;
        long end = Math.min(span.end(), size) - here.offset;
        if (first < 0 || end > here.octets.length) {
            return Optional.empty();
        }
        boolean isAll = end - first == here.octets.length;
        return Optional.of(
                isAll ? here.octets : Arrays.copyOfRange(here.octets, (int) first, (int) end));
    }
}
