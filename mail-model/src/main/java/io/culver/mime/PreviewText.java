package io.culver.mime;

import io.culver.model.BodyFields;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The preview of a message: the beginning of its first plain text, or of its first HTML part, or of
 * its invitation. Of alternatives it takes the HTML, which programs show. Ignores attachments and
 * embedded messages. RFC 8970 §3
 */
final class PreviewText {
    /** How much of an image inside the HTML is skipped to reach the first words. */
    private static final int SKIPPED_MAX = 8 << 20;

    /** So many characters of base64 are such an image. */
    private static final int IMAGE_CHARS = 4096;

    private static final Pattern IMAGE = Pattern.compile("[\\w+/=\r\n]*+");

    private final OctetBuffer octets = new OctetBuffer(0);
    private final Map<Source, String> ownWords = new EnumMap<>(Source.class);

    /** For a message that has nothing but quotations and links. */
    private String asWritten = "";

    private @Nullable BodyFields current;
    private Source source = Source.PLAIN;
    private boolean isPlainAlone;
    private boolean maySkip;
    private long skipped;

    /** The best first. */
    private enum Source {
        HTML_ALTERNATIVE,
        PLAIN,
        HTML,
        INVITATION
    }

    /** Begins the body of a part. */
    void begin(BodyFields fields, boolean isInAlternative) {
        Optional<Source> wanted =
                sourceOf(
                                fields,
                                isInAlternative
                                        && !(isPlainAlone && ownWords.containsKey(Source.PLAIN)))
                        .filter(this::isBetter);
        current = wanted.isPresent() ? fields : null;
        source = wanted.orElse(Source.INVITATION);
        if (source == Source.PLAIN) {
            isPlainAlone = !isInAlternative;
        }
        maySkip = fields.is("text", "html");
        skipped = 0;
        octets.clear(
                maySkip ? MimeLimits.PREVIEW_HTML_OCTETS_MAX : MimeLimits.PREVIEW_PLAIN_OCTETS_MAX);
    }

    private boolean isBetter(Source other) {
        return ownWords.keySet().stream().allMatch(it -> other.compareTo(it) < 0);
    }

    private static Optional<Source> sourceOf(BodyFields fields, boolean prefersHtml) {
        if (Attachments.hasDisposition(fields, "attachment")) {
            return Optional.empty();
        }
        if (fields.is("text", "html")) {
            return Optional.of(prefersHtml ? Source.HTML_ALTERNATIVE : Source.HTML);
        }
        if (fields.is("text", "plain") || fields.is("text", "enriched")) {
            return Optional.of(Source.PLAIN);
        }
        return fields.is("text", "calendar") ? Optional.of(Source.INVITATION) : Optional.empty();
    }

    void append(byte[] piece, int from, int count) {
        int taken = 0;
        while (current != null) {
            int before = octets.length();
            octets.append(piece, from + taken, count - taken);
            taken += octets.length() - before;
            if (taken == count || !maySkip) {
                return;
            }
            maySkip = skipped < SKIPPED_MAX && skipImage(current);
        }
    }

    /**
     * Empties the full buffer if it has no words, and ends within an image. Its last line stays, so
     * that the encoding goes on.
     */
    private boolean skipImage(BodyFields fields) {
        byte[] full = octets.toArray();
        try {
            String html = html(fields).readAllAsString();
            if (!IMAGE.matcher(html)
                            .region(Math.max(0, html.length() - IMAGE_CHARS), html.length())
                            .matches()
                    || !PreviewLine.ownWords(HtmlText.of(Reader.of(html), TextUse.FILTER))
                            .isEmpty()) {
                return false;
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e); // an array has no I/O errors
        }
        int kept = full.length;
        while (kept > full.length - IMAGE_CHARS && full[kept - 1] != '\n') {
            kept--;
        }
        octets.truncate(0);
        octets.append(full, kept, full.length - kept);
        skipped += kept;
        return true;
    }

    /** The buffered HTML. After a skip, it begins within a tag. */
    private Reader html(BodyFields fields) throws IOException {
        Reader html =
                PartText.asWritten(fields, new ByteArrayInputStream(octets.toArray()))
                        .orElseGet(Reader::nullReader);
        return skipped == 0 ? html : Reader.of("<?" + html.readAllAsString());
    }

    /** Ends the body, which has {@code length} octets. */
    void end(long length) {
        if (current == null) {
            return;
        }
        octets.truncate(Math.clamp(length - skipped, 0, octets.length()));
        try {
            String words =
                    current.is("text", "html")
                            ? HtmlText.ownWords(html(current))
                            : PreviewLine.ownWords(text(current, TextUse.PREVIEW));
            if (!words.isEmpty()) {
                ownWords.put(source, words);
            } else if (asWritten.isEmpty()) {
                asWritten = PreviewLine.asWritten(text(current, TextUse.DISPLAY));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e); // an array has no I/O errors
        }
        current = null;
    }

    private String text(BodyFields fields, TextUse use) throws IOException {
        return fields.is("text", "html")
                ? HtmlText.of(html(fields), use)
                : PartText.of(fields, new ByteArrayInputStream(octets.toArray()), use)
                        .orElseGet(Reader::nullReader)
                        .readAllAsString();
    }

    String text() {
        return ownWords.values().stream().findFirst().orElse(asWritten);
    }
}
