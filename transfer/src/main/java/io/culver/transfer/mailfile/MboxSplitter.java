package io.culver.transfer.mailfile;

import io.culver.mime.HeaderBlock;
import io.culver.mime.MimeLimits;
import io.culver.model.RawText;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Splits an mbox file into messages, where {@link MessageStart} finds separators. The format has
 * dialects: some programs quote text lines that begin with {@code From }, some write the length of
 * the text to Content-Length, some do neither. RFC 4155
 */
final class MboxSplitter {
    /** How many empty lines may follow a text of known length, before the next message. */
    private static final int EMPTY_LINES_MAX = 4;

    private final Lookahead in;
    private final MessageStart start;

    /** The separator at the current position, which has ended the previous message. */
    private Optional<FromLine> found = Optional.empty();

    MboxSplitter(InputStream in) {
        this.in = new Lookahead(in);
        this.start = new MessageStart(this.in);
    }

    /**
     * A message of the file.
     *
     * @param begin the offset of its separator
     * @param from its separator; empty for what is before the first one
     * @param length how many octets of the buffer are the message, without the empty line at its
     *     end
     */
    record Part(long begin, Optional<FromLine> from, long length) {}

    /** How many octets have been read. */
    long offset() {
        return in.offset();
    }

    /** Whether a message begins anywhere in the file, by a separator with a date. */
    static boolean hasSeparator(InputStream file) throws IOException {
        var splitter = new MboxSplitter(file);
        Lookahead in = splitter.in;
        while (in.hasMore()) {
            int end = in.lineEnd(0);
            if (splitter.start.separator(0, false).filter(FromLine::looksDated).isPresent()
                    || splitter.start.separatorWithin(end) > 0) {
                return true;
            }
            in.skip(end);
        }
        return false;
    }

    /**
     * Replaces the buffer's content by the next message, unquoted. Returns null at the end. If
     * reading fails, all messages that had ended by then are returned first.
     */
    @Nullable Part next(MessageBuffer message) throws IOException {
        message.close();
        if (found.isEmpty()) {
            while (in.hasMore() && (in.isEmptyLine(0) || in.peek(0) == 0)) {
                in.skip(in.peek(0) == 0 ? 1 : in.lineEnd(0));
            }
            if (!in.hasMore()) {
                return null;
            }
            in.skip(in.startsWith(0, ">" + FromLine.START) ? 1 : 0);
            found = start.separator(0, true);
        }
        long begin = in.offset();
        Optional<FromLine> from = found;
        if (from.isPresent()) {
            in.skip(start.endOfSeparator(0));
        }
        boolean isOfCulver = from.filter(it -> it.sender().equals(FromLine.OF_CULVER)).isPresent();
        found = Optional.empty();
        int trailing = readMessage(message, isOfCulver);
        return new Part(begin, from, message.size() - trailing);
    }

    /**
     * Reads up to the next separator, and returns the length of the empty line before it.
     *
     * @param isOfCulver if so, each line that begins with "From " is quoted, and no other
     */
    private int readMessage(MessageBuffer message, boolean isOfCulver) throws IOException {
        boolean isHeader = !isOfCulver;
        boolean isAtLineStart = true; // not within a line that is longer than LINE_MAX
        int trailing = 0;
        while (in.hasMore()) {
            int plain = isAtLineStart ? plainLines() : 0;
            if (plain > 0) {
                in.read(plain, message);
                trailing = 0;
                continue;
            }
            if (isAtLineStart && (!isOfCulver || in.startsWith(0, FromLine.START))) {
                found = start.separator(0, trailing > 0);
                if (found.isPresent()) {
                    break;
                }
            }
            int end = in.lineEnd(0);
            int within = isOfCulver ? 0 : start.separatorWithin(end);
            if (within > 0) {
                return readBeforeSeparator(within, message, trailing);
            }
            boolean isEmpty = isAtLineStart && in.isEmptyLine(0);
            int quote = isAtLineStart && isQuoted(end) ? 1 : 0;
            isAtLineStart = in.peek(end - 1) == '\n';
            in.skip(quote);
            in.read(end - quote, message);
            trailing = isEmpty ? end : 0;
            if (isEmpty && isHeader) {
                isHeader = false;
                if (readByContentLength(message)) {
                    return 0;
                }
            }
        }
        return trailing;
    }

    /**
     * The length of the next lines that are not empty, and certainly neither quoted nor a
     * separator. Most are like this, and are copied together.
     */
    private int plainLines() {
        int length = 0;
        while (length < Lookahead.LINE_MAX) {
            int end = in.lineEnd(length);
            if (end - length <= "\r\n".length()
                    || in.peek(end - 1) != '\n'
                    || in.peek(length) == 'F'
                    || in.peek(length) == '>'
                    || start.endsLikeYear(end)) {
                break;
            }
            length = end;
        }
        return length;
    }

    /** Reads the text before a separator in its line, unless it is zeros or a byte order mark. */
    private int readBeforeSeparator(int length, OutputStream message, int trailing)
            throws IOException {
        int text =
                length >= 3 && in.startsWith(length - 3, "\u00EF\u00BB\u00BF")
                        ? length - 3
                        : length;
        while (text > 0 && in.peek(text - 1) == 0) {
            text--;
        }
        in.read(text, message);
        in.skip(length - text);
        found = start.separator(0, true);
        return text == 0 ? trailing : 0;
    }

    /** Reads the text by its Content-Length, if a separator or the end of the file follows it. */
    private boolean readByContentLength(MessageBuffer message) throws IOException {
        Optional<RawText> value =
                HeaderBlock.of(message.beginning(MimeLimits.HEADER_OCTETS_MAX), "Content-Length")
                        .value("Content-Length");
        if (value.isEmpty() || !value.get().octets().matches("\\d{1,8}")) {
            return false;
        }
        int length = Integer.parseInt(value.get().octets());
        if (length == 0 || in.available(length) < length) {
            return false;
        }
        int gap = length;
        for (int i = 0; i < EMPTY_LINES_MAX && in.isEmptyLine(gap); i++) {
            gap = in.lineEnd(gap);
        }
        boolean isEnd = in.available(gap + 1) == gap;
        if (!isEnd && (gap > length || in.peek(length - 1) == '\n')) {
            found = start.separator(gap, true);
        }
        if (!isEnd && found.isEmpty()) {
            return false;
        }
        readText(length, message);
        in.skip(gap - length);
        return true;
    }

    /**
     * Removes quotes only if the text has no unquoted {@code From }. Otherwise, the program that
     * wrote the file does not quote.
     */
    private void readText(int length, OutputStream message) throws IOException {
        boolean isQuoting = true;
        for (int line = 0; line < length; line = in.lineEnd(line)) {
            isQuoting &= !in.startsWith(line, FromLine.START);
        }
        int left = length;
        while (left > 0) {
            int end = Math.min(in.lineEnd(0), left);
            int quote = isQuoting && isQuoted(end) ? 1 : 0;
            in.skip(quote);
            in.read(end - quote, message);
            left -= end;
        }
    }

    /** {@code >From }, with one {@code >} or more. */
    private boolean isQuoted(int end) {
        int at = 0;
        while (at < end && in.peek(at) == '>') {
            at++;
        }
        return at > 0 && in.startsWith(at, FromLine.START);
    }
}
