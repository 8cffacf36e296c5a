package io.culver.search.ingest;

import io.culver.mime.TextUse;
import io.culver.mime.text.MailText;
import io.culver.mime.text.PieceStream;
import io.culver.mime.text.TextExtractor;
import io.culver.mime.text.TextSpans;
import io.culver.model.EmailId;
import io.culver.model.MessageMeta;
import io.culver.model.Octets;
import io.culver.model.Span;
import java.util.Arrays;

/** Extracts a message's text as the follower does: only from the ranges that contain any. */
public final class Extraction {
    private Extraction() {}

    public static MailText of(EmailId email, byte[] message) {
        MessageMeta meta = MemoryFeed.meta(message);
        var text = PieceStream.ofMessage(TextSpans.of(meta.structure()), it -> cut(message, it));
        return TextExtractor.extract(email, meta, text, TextUse.SEARCH);
    }

    private static Octets cut(byte[] octets, Span span) {
        return Octets.wrap(Arrays.copyOfRange(octets, (int) span.offset(), (int) span.end()));
    }
}
