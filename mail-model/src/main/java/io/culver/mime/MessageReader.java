package io.culver.mime;

import io.culver.model.Computing;
import io.culver.model.DataSize;
import io.culver.model.RawText;
import java.time.LocalDate;
import java.util.Optional;

/**
 * Parses a message while its octets arrive, in pieces of any size: structure, envelope and preview.
 * Takes linear time, and memory as bounded by {@link MimeLimits}. Never fails: input that is no
 * mail is a message of plain text. Lines may end in CRLF or LF; offsets refer to the original
 * octets. RFC 5322, RFC 2046
 *
 * <p>Each line is first checked for a delimiter of an open multipart; {@link PartStack} builds the
 * tree. {@code position} counts the octets so far, {@code lineStart} those before the current line.
 */
public final class MessageReader {
    private static final byte[] DASHES = {'-', '-'};

    /**
     * How the names of the fields for envelope and structure begin. Most of a header are others.
     */
    private static final String[] FIELDS = {
        "Content-",
        "Date",
        "Subject",
        "From",
        "Sender",
        "Reply-To",
        "To",
        "Cc",
        "Bcc",
        "In-Reply-To",
        "Message-ID"
    };

    private final PartStack parts = new PartStack();
    private final PreviewText preview = new PreviewText();

    /** The current header, and its length before the current line. */
    private final OctetBuffer header = new OctetBuffer(MimeLimits.HEADER_OCTETS_MAX);

    private int headerMark;
    private int headersLeft = MimeLimits.HEADERS_OCTETS_MAX;

    /**
     * The beginning of the current line, if the line may be a delimiter or end a header. Long
     * enough for any delimiter.
     */
    private final OctetBuffer line = new OctetBuffer(MimeLimits.BOUNDARY_OCTETS_MAX + 4);

    private long position;
    private long lineStart;
    private long lineEnds;

    /** The offset of the line break before the current line. */
    private long lineBreak;

    private byte last;
    private Optional<RawText> keptHeader = Optional.empty();
    private Optional<LocalDate> sentDate = Optional.empty();

    /** Parses the next octets. Keeps no reference to the array. */
    public void accept(byte[] octets, int offset, int length) {
        Computing.giveWay();
        int at = offset;
        int end = offset + length;
        while (at < end) {
            int stop = OctetScan.find(octets, at, end, '\n');
            boolean ends = stop < end;
            stop += ends ? 1 : 0;
            take(octets, at, stop - at);
            if (ends) {
                byte beforeLast = stop - at > 1 ? octets[stop - 2] : last;
                endLine(beforeLast == '\r' && position - lineStart > 1);
            }
            last = octets[stop - 1];
            at = stop;
        }
    }

    /** Ends the message. To be called once. */
    public ParsedMessage finish() {
        if (position > lineStart) {
            delimiter().ifPresent(delimiter -> apply(delimiter, lineEnds));
        }
        endHeaders(position, lineEnds);
        endText(position);
        var structure = parts.finish(position, lineEnds);
        return new ParsedMessage(
                new DataSize(position),
                parts.envelope(),
                structure,
                keptHeader,
                sentDate,
                preview.text());
    }

    /** Processes a line or a part of one. */
    private void take(byte[] octets, int from, int count) {
        if (position == lineStart) {
            line.truncate(0);
        }
        if (parts.inHeader()) {
            header.append(octets, from, count);
            line.append(octets, from, count);
        } else {
            preview.append(octets, from, count);
            if (line.length() > 0 || (position == lineStart && octets[from] == '-')) {
                line.append(octets, from, count);
            }
        }
        position += count;
    }

    private void endLine(boolean withCr) {
        lineEnds++;
        Optional<PartStack.Delimiter> delimiter = delimiter();
        if (delimiter.isPresent()) {
            apply(delimiter.get(), lineEnds - 1);
        } else if (parts.inHeader() && line.isLineEnd()) {
            endHeader(position, lineEnds);
        }
        lineStart = position;
        lineBreak = position - (withCr ? 2 : 1);
        headerMark = header.length();
    }

    private Optional<PartStack.Delimiter> delimiter() {
        return line.holds(DASHES, 0) ? parts.delimiter(line) : Optional.empty();
    }

    /**
     * Applies the delimiter in the current line. The line break before it belongs to the delimiter.
     * RFC 2046 §5.1.1
     *
     * @param linesBefore the number of line ends before the current line
     */
    private void apply(PartStack.Delimiter delimiter, long linesBefore) {
        long end = parts.endWithin(delimiter, lineBreak);
        long lines = end < lineStart ? linesBefore - 1 : linesBefore;
        header.truncate(headerMark);
        endHeaders(end, lines);
        endText(end);
        parts.apply(delimiter, end, lines, position);
    }

    /**
     * Ends the header of a part that ends before its blank line. If the part is an embedded
     * message, the message's own header ends there, too.
     */
    private void endHeaders(long at, long lines) {
        while (parts.inHeader()) {
            endHeader(at, lines);
        }
    }

    private void endHeader(long at, long lines) {
        byte[] octets = header.toArray();
        headersLeft -= octets.length;
        header.clear(Math.min(MimeLimits.HEADER_OCTETS_MAX, headersLeft));
        headerMark = 0;
        var fields = HeaderBlock.of(octets, FIELDS);
        if (parts.atRoot()) {
            sentDate = fields.value("Date").flatMap(SentDate::of);
            if (at <= MimeLimits.KEPT_HEADER_OCTETS_MAX) {
                keptHeader = Optional.of(RawText.of(octets));
            }
        }
        parts.endHeader(fields, at, lines);
        if (!parts.inHeader() && !parts.inEmbedded()) {
            preview.begin(parts.top().fields, parts.inAlternative());
        }
    }

    private void endText(long end) {
        preview.end(end - parts.top().bodyStart());
    }
}
