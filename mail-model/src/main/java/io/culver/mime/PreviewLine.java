package io.culver.mime;

import io.culver.model.MessageMeta;
import java.io.IOException;
import java.io.Reader;
import java.util.Iterator;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Makes one line of the beginning of a text, with what its author has to say: without quotations,
 * links and rules.
 */
final class PreviewLine {
    private static final int SOFT_HYPHEN = 0x00AD;
    private static final int BRAILLE_BLANK = 0x2800;

    /** A link or the place of an image, with its brackets; or a row of signs. */
    private static final Pattern NOISE =
            Pattern.compile(
                    "(?:[(<\\[] ?)?(?:https?://|mailto:|cid:)[!-~]++(?: [)>\\]])?|\\[image:[^\\]]{0,200}+]|(?:[-=_*~#+|\u2013\u2014\u2500-\u259F] ?){3,}+");

    /** The line that introduces a quotation has a date or an address, in any language. */
    private static final Pattern ATTRIBUTION = Pattern.compile("(?=.*(?:\\d|@|wrote|writes)).*:");

    private static final Pattern ARMOUR =
            Pattern.compile("\\A\\s*+-----BEGIN PGP SIGNED MESSAGE-----\\s++(?:Hash:.*)?");

    private PreviewLine() {}

    /** Empty if the text has nothing else. */
    static String ownWords(String text) throws IOException {
        var words = new StringBuilder();
        String last = "";
        for (Iterator<String> lines = ARMOUR.matcher(text).replaceFirst("").lines().iterator();
                lines.hasNext() && words.length() <= 2 * MessageMeta.MAX_PREVIEW; ) {
            String line = lines.next().strip();
            boolean isQuoted = line.startsWith(">") && !line.startsWith(">From ");
            if (!line.isEmpty()) {
                String kept =
                        isQuoted && ATTRIBUTION.matcher(last).matches() ? "" : withoutNoise(last);
                words.append(kept).append(kept.isEmpty() ? "" : " ");
                last = isQuoted ? "" : line;
            }
        }
        return asWritten(words + withoutNoise(last));
    }

    /** The {@link #ownWords} of every text that begins so, unless they depend on what follows. */
    static Optional<String> ofBeginning(String text) throws IOException {
        String wholeLines = text.substring(0, text.lastIndexOf('\n') + 1).stripTrailing();
        if (wholeLines.endsWith(":")) {
            return Optional.empty(); // it may introduce a quotation
        }
        return Optional.of(ownWords(wholeLines))
                .filter(it -> it.codePointCount(0, it.length()) == MessageMeta.MAX_PREVIEW);
    }

    private static String withoutNoise(String line) throws IOException {
        return asWritten(NOISE.matcher(line).replaceAll(" "));
    }

    /** With white space collapsed, at most {@link MessageMeta#MAX_PREVIEW} code points. */
    static String asWritten(String text) throws IOException {
        return collapse(Reader.of(text));
    }

    private static String collapse(Reader text) throws IOException {
        var preview = new StringBuilder();
        int left = MessageMeta.MAX_PREVIEW;
        boolean gap = false;
        for (int c = codePoint(text); c >= 0 && left > 0; c = codePoint(text)) {
            if (isSpace(c)) {
                gap = true;
            }
            if (isSpace(c) || c == SOFT_HYPHEN || ((gap || preview.isEmpty()) && isInvisible(c))) {
                continue;
            }
            if (gap && !preview.isEmpty()) {
                preview.append(' ');
                left--;
            }
            gap = false;
            if (left > 0) {
                preview.appendCodePoint(c);
                left--;
            }
        }
        return preview.toString().stripTrailing();
    }

    private static int codePoint(Reader text) throws IOException {
        int c = text.read();
        if (c >= 0 && Character.isHighSurrogate((char) c)) {
            int low = text.read();
            boolean pair = low >= 0 && Character.isLowSurrogate((char) low);
            return pair ? Character.toCodePoint((char) c, (char) low) : 0xFFFD;
        }
        return c >= 0 && Character.isLowSurrogate((char) c) ? 0xFFFD : c;
    }

    private static boolean isSpace(int c) {
        boolean isVisibleAscii = c > ' ' && c < 0x7F;
        return !isVisibleAscii
                && (c == BRAILLE_BLANK
                        || Character.isWhitespace(c)
                        || Character.isSpaceChar(c)
                        || Character.isISOControl(c));
    }

    /** Joiners and the like. They matter within words, but newsletters also use them as padding. */
    private static boolean isInvisible(int c) {
        return Character.getType(c) == Character.FORMAT || FoldedCharacters.isInvisible(c);
    }
}
