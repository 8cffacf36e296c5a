package io.culver.node.feature.hold.evidence;

import io.culver.mailbox.codec.meta.Blob;
import io.culver.mailbox.contents.DamagedContents;
import io.culver.mailbox.ingest.BlobReader;
import io.culver.mime.TextUse;
import io.culver.mime.text.MailText;
import io.culver.mime.text.PieceStream;
import io.culver.mime.text.SparseMessage;
import io.culver.mime.text.TextExtractor;
import io.culver.mime.text.TextSink;
import io.culver.mime.text.TextSpans;
import io.culver.model.EmailId;
import io.culver.model.MessageMeta;
import io.culver.model.Octets;
import io.culver.model.Sha256;
import io.culver.model.Span;
import java.io.InputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Consumer;

/** Reads one content. Methods fail with {@code CORRUPTION} or {@code NO_SUCH_MESSAGE}. */
record StoredMessage(EmailId email, MessageMeta meta, BlobReader reader) {
    /** The text of its header; of old mail, only the listed fields. */
    MailText header() {
        InputStream header =
                meta.header().isPresent()
                        ? new SparseMessage(SparseMessage.keptHeader(meta))
                        : open(List.of(TextSpans.header(meta.structure())));
        return TextExtractor.extract(email, meta, header, TextUse.EVIDENCE);
    }

    /**
     * All that SEARCH TEXT covers without the search service: passes on the body, and returns the
     * headers.
     */
    MailText text(TextSink body) {
        InputStream message = open(TextSpans.of(meta.structure()));
        return TextExtractor.extract(email, meta, message, TextUse.EVIDENCE, body);
    }

    private InputStream open(List<Span> spans) {
        return PieceStream.ofMessage(spans, this::octets);
    }

    private Octets octets(Span span) {
        return reader.readAll(email, Blob.of(meta), span);
    }

    /**
     * Its octets, which have the digest that they had at their arrival. An archive cannot take back
     * what it has got, so they are checked first.
     */
    ZipWriter.Content checked() {
        if (meta.size().octets() > EvidenceLimits.BUFFERED_OCTETS) {
            read(_ -> {});
            return this::read;
        }
        List<byte[]> pieces = new ArrayList<>();
        read(pieces::add);
        return pieces::forEach;
    }

    private void read(Consumer<byte[]> out) {
        MessageDigest digest = Sha256.create();
        reader.read(
                email,
                Blob.of(meta),
                new Span(0, meta.size().octets()),
                (piece, _) -> {
                    byte[] octets = piece.toArray();
                    digest.update(octets);
                    out.accept(octets);
                });
        if (!HexFormat.of().formatHex(digest.digest()).equals(meta.sha256())) {
            throw DamagedContents.refusal();
        }
    }
}
