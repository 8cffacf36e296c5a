package io.culver.imap.base.fetch;

import io.culver.imap.protocol.FetchItem;
import io.culver.imap.protocol.FetchItem.Message;
import io.culver.imap.store.EarlyContents;
import io.culver.imap.wire.ResponseWriter;
import io.culver.mime.TransferEncoding;
import io.culver.model.BodyPart;
import io.culver.model.MetaPart;
import io.culver.model.Span;
import java.util.Optional;
import java.util.Set;

/** The decoded octets of a part, or their number. RFC 9051 §6.4.5 */
record BinarySection(Section section, Optional<Partial> partial, boolean isSize, boolean setsSeen)
        implements FetchItem.Attribute {

    @Override
    public Set<MetaPart> needs() {
        return Set.of(MetaPart.STRUCTURE);
    }

    /** False for an unknown transfer encoding: RFC 9051 §7.1, UNKNOWN-CTE. */
    @Override
    public boolean appliesTo(Message message) {
        return encoding(message).isPresent();
    }

    @Override
    public boolean isWholeMessage(long octets) {
        return !isSize && section.equals(Section.MESSAGE) && Partial.covers(partial, octets);
    }

    @Override
    public boolean readsOctets() {
        return true;
    }

    @Override
    public Optional<Span> reads(Message message) {
        return appliesTo(message) && requested().offset() == 0 ? span(message) : Optional.empty();
    }

    /** Where a later range begins in the encoded part is known only once that has been decoded. */
    @Override
    public Optional<EarlyContents.Excerpt> excerpt() {
        return requested().offset() == 0
                ? Optional.of(
                        new EarlyContents.Excerpt(section.path(), new Span(0, Long.MAX_VALUE)))
                : Optional.empty();
    }

    @Override
    public void write(Message message, ResponseWriter out) {
        out.atom(isSize ? "BINARY.SIZE" : "BINARY");
        section.write(out);
        partial.ifPresent(requested -> requested.write(out));
        out.space();
        Optional<Span> span = span(message);
        if (span.isEmpty()) {
            out.atom(isSize ? "0" : "NIL");
            return;
        }
        var range =
                new DecodedRange(message, encoding(message).orElseThrow(), span.get(), requested());
        if (isSize) {
            out.number(range.sizeOfPart());
        } else {
            range.write(out);
        }
    }

    private Span requested() {
        return Partial.within(partial, new Span(0, Long.MAX_VALUE));
    }

    /** A multipart has no content of its own. */
    private Optional<Span> span(Message message) {
        BodyPart root = message.structure();
        boolean isMultipart =
                !section.path().isEmpty()
                        && root.part(section.path())
                                .filter(part -> part instanceof BodyPart.Multipart)
                                .isPresent();
        return isMultipart ? Optional.empty() : section.locate(root);
    }

    /** The whole message, and a part that does not exist, have nothing to decode. */
    private Optional<TransferEncoding> encoding(Message message) {
        BodyPart root = message.structure();
        if (section.path().isEmpty()) {
            return Optional.of(TransferEncoding.IDENTITY);
        }
        return root.part(section.path())
                .map(part -> TransferEncoding.of(part.fields().encoding()))
                .orElse(Optional.of(TransferEncoding.IDENTITY));
    }
}
