package io.culver.imap.base.fetch;

import io.culver.imap.protocol.FetchItem;
import io.culver.imap.protocol.FetchItem.Message;
import io.culver.imap.store.EarlyContents;
import io.culver.imap.wire.ResponseWriter;
import io.culver.mime.HeaderFieldsFilter;
import io.culver.mime.ListedFields;
import io.culver.model.BodyPart;
import io.culver.model.Computing;
import io.culver.model.MessageRow;
import io.culver.model.MetaPart;
import io.culver.model.Octets;
import io.culver.model.Span;
import io.culver.model.UncheckedIo;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Octets of a message in their transfer encoding. Their position is taken from the MIME structure
 * that is stored with the message. RFC 9051 §6.4.5
 *
 * @param name the name in the response, without {@code .PEEK}
 * @param showsSection false for the RFC822 items of IMAP4rev1, whose name implies the section
 */
record BodySection(
        String name,
        boolean showsSection,
        Section section,
        Optional<Partial> partial,
        boolean setsSeen)
        implements FetchItem.Attribute {

    @Override
    public Set<MetaPart> needs() {
        if (section.equals(Section.MESSAGE)) {
            return Set.of();
        }
        if (!section.isInMessageHeader()) {
            return Set.of(MetaPart.STRUCTURE);
        }
        boolean isListed =
                section.kind() == Section.Kind.HEADER_FIELDS
                        && section.names().stream().allMatch(ListedFields::includes);
        return Set.of(isListed ? MetaPart.LISTED_FIELDS : MetaPart.HEADER);
    }

    /** Only {@code HEADER.FIELDS} is cached, because clients request it repeatedly. */
    @Override
    public String cacheKey() {
        if (section.kind() != Section.Kind.HEADER_FIELDS) {
            return "";
        }
        var text = new ByteArrayOutputStream();
        var out = new ResponseWriter(text::writeBytes, true);
        writeName(out);
        out.flush();
        return text.toString(StandardCharsets.UTF_8);
    }

    @Override
    public boolean isWholeMessage(long octets) {
        return (section.equals(Section.MESSAGE) || section.equals(Section.TEXT))
                && Partial.covers(partial, octets);
    }

    @Override
    public boolean readsOctets() {
        return !section.isInMessageHeader();
    }

    @Override
    public Optional<Span> reads(Message message) {
        boolean isKept = section.isInMessageHeader() && message.storedHeader().isPresent();
        return isKept || section.kind().hasNames()
                ? Optional.empty()
                : located(message)
                        .map(found -> Partial.within(partial, found))
                        .filter(requested -> requested.length() > 0);
    }

    @Override
    public Optional<EarlyContents.Excerpt> excerpt() {
        Span span = Partial.within(partial, new Span(0, Long.MAX_VALUE));
        return section.kind() == Section.Kind.CONTENT
                ? Optional.of(new EarlyContents.Excerpt(section.path(), span))
                : Optional.empty();
    }

    /** Empty if the message has no such part. */
    private Optional<Span> located(Message message) {
        return located(message.row(), message::structure);
    }

    Optional<Span> located(MessageRow row, Supplier<BodyPart> structure) {
        return section.equals(Section.MESSAGE)
                ? Optional.of(new Span(0, row.size().octets()))
                : section.locate(structure.get());
    }

    @Override
    public void write(Message message, ResponseWriter out) {
        writeName(out);
        out.space();
        Optional<Octets> header =
                section.isInMessageHeader() ? message.storedHeader() : Optional.empty();
        if (header.isPresent()) {
            if (section.kind().hasNames()) {
                message.countUnsent(header.get().size());
            }
            header(header.get(), out);
            return;
        }
        Optional<Span> found = located(message);
        if (found.isEmpty()) {
            out.nil();
        } else if (section.kind().hasNames()) {
            message.countUnsent(found.get().length());
            string(fields(filter -> message.read(found.get(), piece -> write(filter, piece))), out);
        } else {
            octets(message, Partial.within(partial, found.get()), out);
        }
    }

    private void writeName(ResponseWriter out) {
        out.atom(name);
        if (showsSection) {
            section.write(out);
            partial.ifPresent(requested -> requested.write(out));
        }
    }

    /** Writes the header, or fields of it, from the copy in the metadata. */
    private void header(Octets header, ResponseWriter out) {
        if (section.kind().hasNames()) {
            string(fields(header::writeTo), out);
        } else {
            string(header.toArray(), out);
        }
    }

    private static void octets(Message message, Span span, ResponseWriter out) {
        if (span.length() == 0) {
            out.atom("\"\"");
        } else {
            out.literal(span.length());
            message.read(span, out::octetsWithoutNul);
        }
    }

    /** Returns the selected fields; they fit in memory, as ingestion bounds the header's size. */
    byte[] fields(Source header) {
        var chosen = new ByteArrayOutputStream();
        try (OutputStream filter = filter(chosen)) {
            header.writeTo(filter);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return chosen.toByteArray();
    }

    /** Writes the requested range of these octets. */
    private void string(byte[] octets, ResponseWriter out) {
        Span requested = Partial.within(partial, new Span(0, octets.length));
        if (requested.length() == 0) {
            out.atom("\"\"");
        } else {
            out.literal(requested.length());
            out.octetsWithoutNul(
                    Arrays.copyOfRange(octets, (int) requested.offset(), (int) requested.end()));
        }
    }

    @FunctionalInterface
    interface Source {
        void writeTo(OutputStream out) throws IOException;
    }

    private OutputStream filter(OutputStream chosen) {
        return section.kind() == Section.Kind.HEADER_FIELDS
                ? HeaderFieldsFilter.only(section.names(), chosen)
                : HeaderFieldsFilter.except(section.names(), chosen);
    }

    static void write(OutputStream out, byte[] piece) {
        Computing.giveWay();
        UncheckedIo.run(() -> out.write(piece));
    }
}
