package io.culver.mime;

import io.culver.model.BodyFields;
import io.culver.model.BodyPart;
import io.culver.model.Envelope;
import io.culver.model.RawText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The open parts of a message, outermost first. {@link MessageReader} reports each end of a header
 * and each delimiter, from which this builds the tree without recursion. RFC 2046 §5.1
 */
final class PartStack {
    /**
     * A delimiter line of a multipart.
     *
     * @param multipart its index in the stack
     * @param closes whether it is the close-delimiter, after which no part follows
     */
    record Delimiter(int multipart, boolean closes) {}

    private final ParseBudget budget = new ParseBudget();
    private final List<OpenPart> open = new ArrayList<>();
    private Optional<Envelope> envelope = Optional.empty();

    /**
     * The number of parts so far. The first part of a container is counted when the container
     * begins.
     */
    private int parts = 1;

    PartStack() {
        open.add(new OpenPart(0, true, false));
    }

    OpenPart top() {
        return open.getLast();
    }

    boolean inHeader() {
        return top().stage == OpenPart.Stage.HEADER;
    }

    boolean atRoot() {
        return open.size() == 1;
    }

    boolean inAlternative() {
        return open.stream().anyMatch(it -> it.fields.is("multipart", "alternative"));
    }

    boolean inEmbedded() {
        for (OpenPart part : open) {
            if (part.stage == OpenPart.Stage.EMBEDDED) {
                return true;
            }
        }
        return false;
    }

    /** The envelope of the outermost message. */
    Envelope envelope() {
        return envelope.orElse(OpenPart.NO_ENVELOPE);
    }

    /**
     * Ends the header of the innermost part.
     *
     * @param at the offset after the header
     * @param lines the number of line ends before {@code at}
     */
    void endHeader(HeaderBlock header, long at, long lines) {
        OpenPart part = top();
        if (part.isMessage) {
            keepEnvelope(EnvelopeReader.read(header, budget));
        }
        BodyFields fields = ContentFields.of(header, part.inDigest, budget);
        boolean multipart = fields.type().octets().equalsIgnoreCase("multipart");
        boolean message = fields.is("message", "rfc822") || fields.is("message", "global");
        part.fields = fields;
        if (multipart && takeRoomForContainer()) {
            part.boundary = boundary(fields);
            part.beginBody(OpenPart.Stage.MULTIPART, at, lines);
        } else if (message && isIdentity(fields) && takeRoomForContainer()) {
            part.beginBody(OpenPart.Stage.EMBEDDED, at, lines);
            open.add(new OpenPart(at, true, false));
        } else {
            part.fields = multipart || message ? ContentFields.opaque(fields) : fields;
            part.beginBody(OpenPart.Stage.LEAF, at, lines);
        }
    }

    /**
     * Returns the delimiter in a line, if there is one. The line only has to begin with it. If
     * several boundaries match, the longest one wins, then the innermost part. RFC 2046 §5.1.1
     */
    Optional<Delimiter> delimiter(OctetBuffer line) {
        if (parts == MimeLimits.PARTS_MAX) {
            return Optional.empty(); // the last part contains the rest of the message
        }
        int found = -1;
        int length = 0;
        for (int i = open.size() - 1; i >= 0; i--) {
            byte[] boundary = open.get(i).boundary;
            if (boundary.length > length && line.holds(boundary, 2)) {
                found = i;
                length = boundary.length;
            }
        }
        if (found < 0) {
            return Optional.empty();
        }
        return Optional.of(new Delimiter(found, line.holds(new byte[] {'-', '-'}, 2 + length)));
    }

    /**
     * Returns the end of the parts before a delimiter: the line break before it, unless that one
     * ends a part's header.
     */
    long endWithin(Delimiter delimiter, long lineBreak) {
        int child = delimiter.multipart() + 1;
        return child < open.size() ? Math.max(lineBreak, open.get(child).bodyStart()) : lineBreak;
    }

    /**
     * Closes the parts within the delimiter's multipart; their headers must have ended. After any
     * but the close-delimiter, the next part begins at {@code next}.
     *
     * @param lines the number of line ends in the message before {@code end}
     */
    void apply(Delimiter delimiter, long end, long lines, long next) {
        closeAbove(delimiter.multipart(), end, lines);
        OpenPart multipart = top();
        if (delimiter.closes()) {
            multipart.boundary = new byte[0];
            return;
        }
        if (!multipart.parts.isEmpty()) {
            parts++;
        }
        var part = new OpenPart(next, false, multipart.fields.is("multipart", "digest"));
        if (parts == MimeLimits.PARTS_MAX) {
            part.fields = ContentFields.opaque(ContentFields.PLAIN_TEXT);
            part.beginBody(OpenPart.Stage.LEAF, next, lines);
        }
        open.add(part);
    }

    /** Ends the message. All headers must have ended. */
    BodyPart finish(long end, long lines) {
        closeAbove(0, end, lines);
        return top().close(end, lines);
    }

    private void closeAbove(int index, long end, long lines) {
        while (open.size() > index + 1) {
            BodyPart closed = open.removeLast().close(end, lines);
            top().parts.add(closed);
        }
    }

    private void keepEnvelope(Envelope read) {
        if (atRoot()) {
            envelope = Optional.of(read);
        } else {
            open.get(open.size() - 2).envelope = read;
        }
    }

    private boolean takeRoomForContainer() {
        boolean room = open.size() < MimeLimits.DEPTH_MAX && parts + 1 < MimeLimits.PARTS_MAX;
        parts += room ? 1 : 0;
        return room;
    }

    /** The boundary of a multipart; empty if it is missing or too long for a delimiter line. */
    private static byte[] boundary(BodyFields fields) {
        String boundary =
                fields.parameter("boundary").map(RawText::octets).orElse("").stripTrailing();
        return boundary.length() <= MimeLimits.BOUNDARY_OCTETS_MAX
                ? new RawText(boundary).toBytes()
                : new byte[0];
    }

    /** Whether an embedded message can be parsed: RFC 2046 §5.2.1 allows no encoding. */
    private static boolean isIdentity(BodyFields fields) {
        return TransferEncoding.of(fields.encoding())
                .equals(Optional.of(TransferEncoding.IDENTITY));
    }
}
