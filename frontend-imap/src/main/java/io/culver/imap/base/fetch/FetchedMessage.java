package io.culver.imap.base.fetch;

import io.culver.imap.protocol.FetchItem;
import io.culver.imap.protocol.MailboxView;
import io.culver.mime.DecodedPart;
import io.culver.mime.TransferEncoding;
import io.culver.model.BodyPart;
import io.culver.model.Envelope;
import io.culver.model.MessageRow;
import io.culver.model.Octets;
import io.culver.model.PartialMeta;
import io.culver.model.Span;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A message whose attributes FETCH writes.
 *
 * @param meta the metadata that the attributes need; empty if they are cached
 * @param octets reads the octets of the message
 */
record FetchedMessage(
        MessageRow row, Optional<PartialMeta> meta, ReadBatch octets, MailboxView view)
        implements FetchItem.Message {

    @Override
    public boolean isRecent() {
        return view.isRecent(row.uid());
    }

    @Override
    public Envelope envelope() {
        return meta.flatMap(PartialMeta::envelope).orElseThrow(FetchedMessage::notRequested);
    }

    @Override
    public Optional<Octets> envelopeText() {
        return meta.flatMap(PartialMeta::envelopeText);
    }

    @Override
    public Optional<Octets> structureText() {
        return meta.flatMap(PartialMeta::structureText);
    }

    @Override
    public BodyPart structure() {
        return meta.flatMap(PartialMeta::structure).orElseThrow(FetchedMessage::notRequested);
    }

    @Override
    public Optional<Octets> storedHeader() {
        return meta.flatMap(PartialMeta::header);
    }

    @Override
    public String preview() {
        return meta.map(PartialMeta::preview).orElseThrow(FetchedMessage::notRequested);
    }

    private static IllegalStateException notRequested() {
        return new IllegalStateException("metadata that the attribute does not declare in needs()");
    }

    @Override
    public void read(Span span, Consumer<byte[]> piece) {
        octets.read(row, span, piece);
    }

    @Override
    public DecodedPart decoded(TransferEncoding encoding, Span body) {
        return octets.decoded(row.email(), encoding, body);
    }

    @Override
    public void countUnsent(long count) {
        octets.countUnsent(row, count);
    }
}
