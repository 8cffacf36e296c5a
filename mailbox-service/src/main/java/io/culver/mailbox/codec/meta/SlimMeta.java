package io.culver.mailbox.codec.meta;

import com.google.protobuf.ByteString;
import io.culver.mime.ListedFields;
import io.culver.mime.syntax.PlainText;
import io.culver.model.AccountId;
import io.culver.model.BlobId;
import io.culver.model.EmailId;
import io.culver.model.Envelope;
import io.culver.model.MessageMeta;
import io.culver.model.MetaPart;
import io.culver.proto.EnvelopeCodec;
import io.culver.proto.IdCodec;
import io.culver.proto.MetaCodec;
import io.culver.proto.NumberCodec;
import io.culver.proto.model.v1.ModelProto;
import java.util.Set;

/**
 * What the store keeps of the meta of old mail: the {@link ListedFields} instead of the header, and
 * nothing that can be computed again (ADR 0089).
 *
 * @param kept lacks both texts; has the blob's id and the envelope only if they differ from the
 *     computed ones
 */
record SlimMeta(AccountId account, EmailId email, ModelProto.MessageMeta kept) {
    /** Takes a meta that has its header. */
    static SlimMeta of(AccountId account, EmailId email, MessageMeta whole) {
        byte[] fields = ListedFields.of(whole.header().orElseThrow().toBytes());
        var kept =
                MetaCodec.encode(whole).toBuilder()
                        .setHeader(ByteString.copyFrom(fields))
                        .clearEnvelopeText()
                        .clearStructureText();
        if (whole.blob().equals(ContentBlob.of(account, email))) {
            kept.clearBlobId();
        }
        if (whole.envelope().equals(ListedFields.envelope(fields))) {
            kept.clearEnvelope();
        }
        return new SlimMeta(account, email, kept.build());
    }

    Blob blob() {
        BlobId id =
                kept.getBlobId().isEmpty()
                        ? ContentBlob.of(account, email)
                        : IdCodec.blobId(kept.getBlobId());
        return new Blob(id, NumberCodec.size(kept.getOctets()));
    }

    /** The whole meta, but with the listed fields as its header. */
    ModelProto.MessageMeta.Builder expanded() {
        return kept.toBuilder()
                .setBlobId(IdCodec.encode(blob().id()))
                .setEnvelope(EnvelopeCodec.encode(envelope()));
    }

    /**
     * As {@link StoredMeta#only}. To all who need the whole header, it looks too long to be stored,
     * so they read the message.
     */
    ByteString only(Set<MetaPart> parts) {
        if (parts.isEmpty()) {
            return expanded().clearHeader().build().toByteString();
        }
        var some = ModelProto.MessageMeta.newBuilder();
        for (MetaPart part : parts) {
            switch (part) {
                case ENVELOPE -> some.setEnvelope(EnvelopeCodec.encode(envelope()));
                case ENVELOPE_TEXT -> addEnvelopeText(some);
                case STRUCTURE, STRUCTURE_TEXT, HEADER ->
                        some.clearStructure().addAllStructure(kept.getStructureList());
                case PREVIEW -> some.setPreviewBytes(kept.getPreviewBytes());
                case LISTED_FIELDS -> {
                    if (!parts.contains(MetaPart.HEADER)) {
                        some.setHeader(kept.getHeader());
                    }
                }
            }
        }
        return some.build().toByteString();
    }

    private void addEnvelopeText(ModelProto.MessageMeta.Builder some) {
        Envelope envelope = envelope();
        PlainText.of(envelope)
                .ifPresentOrElse(
                        text -> some.setEnvelopeText(ByteString.copyFromUtf8(text)),
                        () -> some.setEnvelope(EnvelopeCodec.encode(envelope)));
    }

    private Envelope envelope() {
        return kept.hasEnvelope()
                ? EnvelopeCodec.decode(kept.getEnvelope())
                : ListedFields.envelope(kept.getHeader().toByteArray());
    }
}
