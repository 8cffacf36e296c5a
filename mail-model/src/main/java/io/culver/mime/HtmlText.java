package io.culver.mime;

import io.culver.model.Computing;
import io.culver.model.MessageMeta;
import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Extracts the text of an HTML document: without tags, comments, scripts and styles, with character
 * references resolved and white space collapsed, a line for each block. Reads the document once as
 * a stream. Follows the tokenizer of the HTML standard, §13.2.5.
 *
 * <p>This is our own code because jsoup builds a tree of the document: 4 MiB of hostile tags take
 * it 40 seconds or more than 256 MiB of heap.
 */
public final class HtmlText {
    private static final int END = -1;
    private static final int NOTHING = -2;
    private static final int NAME_MAX = 32;
    private static final int BLOCK = 1024;

    /** Characters of text that a stream holds. */
    private static final int STREAMED = 1 << 13;

    /** Enough for a preview after the padding of a newsletter. */
    private static final int PREVIEW_MAX = 4096;

    private static final Set<String> NO_TEXT = Set.of("script", "style", "title");

    /** Tags that do not separate words. */
    private static final Set<String> INLINE =
            Set.of(
                    "a", "abbr", "acronym", "b", "bdi", "bdo", "big", "cite", "code", "del", "dfn",
                    "em", "font", "i", "ins", "kbd", "mark", "q", "s", "samp", "small", "span",
                    "strike", "strong", "sub", "sup", "tt", "u", "var", "wbr", "nobr", "time",
                    "data", "label");

    private final Reader in;
    private final TextUse use;

    /** Whether the input is the value of an attribute, and not a document. */
    private final boolean isAttribute;

    /** The name or value that is being read. */
    private final StringBuilder word = new StringBuilder();

    private final HtmlAttributes attributes;

    /** The open quotations of a preview. */
    private int quotations;

    private final StringBuilder text = new StringBuilder();
    private final char[] block;
    private int at;
    private int end;
    private int pushedBack = NOTHING;

    /** White space to append before the next character; 0 if none. */
    private char gap;

    /** Whether {@link #nextBlock} has taken text before that in {@link #text}. */
    private boolean isContinued;

    private boolean isEnded;

    private HtmlText(Reader in, TextUse use, Consumer<String> aside) {
        this(in, use, aside, false, BLOCK);
    }

    private HtmlText(
            Reader in, TextUse use, Consumer<String> aside, boolean isAttribute, int blockSize) {
        this.in = in;
        this.use = use;
        this.isAttribute = isAttribute;
        this.attributes = new HtmlAttributes(use, aside);
        this.block = new char[blockSize];
    }

    /**
     * Extracts the text of a document that fits the heap, followed by that of {@link
     * HtmlAttributes}. For a preview, only its beginning.
     */
    public static String of(Reader html, TextUse use) throws IOException {
        var others = new StringBuilder();
        return new HtmlText(html, use, it -> others.append('\n').append(it)).whole() + others;
    }

    /**
     * Extracts the same text as it is read, from a document of any length.
     *
     * @param aside receives the text of attributes, if it is too much to keep until the end
     */
    public static Reader reader(Reader html, TextUse use, Consumer<String> aside) {
        return new BlockReader(new HtmlText(html, use, aside)::nextBlock);
    }

    private Optional<String> nextBlock() throws IOException {
        if (isEnded) {
            return Optional.empty();
        }
        isEnded = !readText(STREAMED);
        String next = isEnded ? withAttributes() : text.toString();
        isContinued = true;
        text.setLength(0);
        return Optional.of(next);
    }

    /**
     * The {@link PreviewLine#ownWords} of a document. Reads no further than the lines that fill the
     * preview, as most of a newsletter is markup.
     */
    static String ownWords(Reader html) throws IOException {
        var document = new HtmlText(html, TextUse.PREVIEW, _ -> {});
        int wanted = 2 * MessageMeta.MAX_PREVIEW;
        while (wanted < PREVIEW_MAX && document.readText(wanted)) {
            Optional<String> full = PreviewLine.ofBeginning(document.text.toString());
            if (full.isPresent()) {
                return full.get();
            }
            wanted *= 2;
        }
        return PreviewLine.ownWords(document.whole());
    }

    private String whole() throws IOException {
        readText();
        return withAttributes();
    }

    private String withAttributes() throws IOException {
        String values = attributes.take();
        return text.append(values.isEmpty() || !hasText() ? "" : "\n").append(values).toString();
    }

    private boolean hasText() {
        return isContinued || !text.isEmpty();
    }

    /** Resolves the character references of a text without tags. */
    static String ofAttribute(String written) throws IOException {
        var value =
                new HtmlText(
                        new StringReader(written),
                        TextUse.FILTER,
                        _ -> {},
                        true,
                        Math.min(written.length(), BLOCK));
        value.readText();
        return value.text.toString();
    }

    private void readText() throws IOException {
        var _ = readText(use == TextUse.PREVIEW ? PREVIEW_MAX : Integer.MAX_VALUE);
    }

    /** False if the document ends before the text has this length. */
    private boolean readText(int length) throws IOException {
        while (text.length() < length) {
            int c = next();
            if (c == END) {
                return false;
            } else if (c == '<' && !isAttribute) {
                markup();
            } else if (c == '&') {
                entity();
            } else {
                append(c);
            }
        }
        return true;
    }

    private void markup() throws IOException {
        int c = next();
        if (c == '!') {
            comment();
        } else if (c == '?') {
            skipTo('>');
        } else if (c == '/') {
            pushedBack = next();
            if (isLetter(pushedBack)) {
                endTag();
            } else {
                skipTo('>');
            }
        } else if (isLetter(c)) {
            pushedBack = c;
            startTag();
        } else {
            append('<');
            pushedBack = c;
        }
    }

    private void startTag() throws IOException {
        String name = name();
        boolean isEmpty = restOfTag(name);
        if (NO_TEXT.contains(name) && !isEmpty) {
            skipContent(name);
        } else if (use == TextUse.PREVIEW && name.equals("blockquote")) {
            append('>');
            quotations++;
        }
    }

    private void endTag() throws IOException {
        String name = name();
        restOfTag(name);
        if (quotations > 0 && name.equals("blockquote")) {
            quotations--;
        }
    }

    /** Reads a tag after its name. True if it closes itself. */
    private boolean restOfTag(String name) throws IOException {
        if (!INLINE.contains(name)) {
            gap = '\n';
        }
        if (use == TextUse.FILTER) {
            skipAttributes();
            return false;
        }
        int last = 0;
        int c = next();
        while (c != END && c != '>') {
            last = c;
            c = isSpace(c) || c == '/' ? next() : attribute(name, c);
        }
        return last == '/';
    }

    /** Skips the rest of a tag. A quote only counts at the beginning of a value. */
    private void skipAttributes() throws IOException {
        int before = 0;
        int c = next();
        while (c != END && c != '>') {
            if (before == '=' && (c == '"' || c == '\'')) {
                skipTo((char) c);
            }
            before = isSpace(c) ? before : c;
            c = next();
        }
    }

    /**
     * Reads an attribute and returns the character after it.
     *
     * @param first the first character of the attribute
     */
    private int attribute(String tag, int first) throws IOException {
        word.setLength(0);
        int c = first;
        do {
            keep(word, Character.toLowerCase(c), NAME_MAX);
            c = next();
        } while (c != END && c != '>' && c != '=' && !isSpace(c));
        while (isSpace(c)) {
            c = next();
        }
        if (c != '=') {
            return c;
        }
        do {
            c = next();
        } while (isSpace(c));
        Optional<Set<String>> wanted = attributes.of(tag, word);
        if (wanted.isEmpty() && (c == '"' || c == '\'')) {
            skipTo((char) c);
            return next();
        }
        word.setLength(0);
        c = value(c, word);
        if (wanted.isPresent()) {
            attributes.add(wanted.get(), word.toString());
        }
        return c;
    }

    /**
     * Reads the value of an attribute and returns the character after it.
     *
     * @param first the first character of the value, or its opening quote
     */
    private int value(int first, StringBuilder value) throws IOException {
        int c = first;
        if (c != '"' && c != '\'') {
            while (c != END && c != '>' && !isSpace(c)) {
                keep(value, c, HtmlAttributes.VALUE_MAX);
                c = next();
            }
            return c;
        }
        c = next();
        while (c != END && c != first) {
            keep(value, c, HtmlAttributes.VALUE_MAX);
            c = next();
        }
        return next();
    }

    private static void keep(StringBuilder kept, int c, int max) {
        if (kept.length() < max) {
            kept.append((char) c);
        }
    }

    private String name() throws IOException {
        word.setLength(0);
        int c = next();
        while (isLetter(c) || isDigit(c)) {
            keep(word, Character.toLowerCase(c), NAME_MAX);
            c = next();
        }
        pushedBack = c;
        return word.toString();
    }

    /** Skips everything up to the end tag of this name. */
    private void skipContent(String name) throws IOException {
        while (skipTo('<')) {
            int c = next();
            if (c != '/') {
                pushedBack = c;
            } else if (name().equals(name)) {
                skipTo('>');
                return;
            }
        }
    }

    /** Skips a comment, or another declaration. The latter ends at the first {@code >}. */
    private void comment() throws IOException {
        int first = next();
        int second = first == '-' ? next() : NOTHING;
        if (second != '-') {
            pushedBack = second == NOTHING ? first : second;
            skipTo('>');
            return;
        }
        int dashes = 2; // "<!-->" is a whole comment
        int c = next();
        while (c != END && !(c == '>' && dashes >= 2)) {
            boolean mayEnd = c == '!' && dashes >= 2 && use != TextUse.FILTER; // "--!>"
            dashes = c == '-' || mayEnd ? dashes + 1 : 0;
            attributes.addToComments(c);
            c = next();
        }
        attributes.addToComments('>');
    }

    /** Reads a character reference after its {@code &}. HTML standard §13.2.5.72 */
    private void entity() throws IOException {
        int c = next();
        if (c == '#') {
            number();
            return;
        }
        word.setLength(0);
        while (word.length() < NAME_MAX && (isLetter(c) || isDigit(c))) {
            word.append((char) c);
            c = next();
        }
        Optional<String> whole = c == ';' ? HtmlEntities.named(word + ";") : Optional.empty();
        if (whole.isPresent()) {
            append(whole.get(), 0);
            return;
        }
        pushedBack = c;
        int length = HtmlEntities.bareLength(word);
        // In a link, "&copy=1" and "&region" are parameters.
        if (length == 0 || (isAttribute && (length < word.length() || c == '='))) {
            append('&');
            append(word, 0);
        } else {
            append(HtmlEntities.named(word.substring(0, length)).orElseThrow(), 0);
            append(word, length);
        }
    }

    /** Reads a numeric character reference after its {@code &#}. */
    private void number() throws IOException {
        int first = next();
        boolean isHex = first == 'x' || first == 'X';
        int radix = isHex ? 16 : 10;
        int c = isHex ? next() : first;
        int number = -1;
        while (c < 0x80 && Character.digit(c, radix) >= 0) {
            number = Math.max(number, 0) * radix + Character.digit(c, radix);
            number = Math.min(number, Character.MAX_CODE_POINT + 1);
            c = next();
        }
        if (number >= 0) {
            append(HtmlEntities.numbered(number));
        } else {
            append(isHex ? "&#" + (char) first : "&#", 0);
        }
        if (number < 0 || c != ';') {
            pushedBack = c;
        }
    }

    private void append(CharSequence characters, int from) {
        for (int i = from; i < characters.length(); i++) {
            append(characters.charAt(i));
        }
    }

    private void append(int codePoint) {
        if (quotations > 0) {
            return;
        }
        if (isSpace(codePoint)) {
            gap = gap == '\n' ? '\n' : ' ';
            return;
        }
        if (gap != 0 && hasText()) {
            text.append(gap);
        }
        gap = 0;
        text.appendCodePoint(codePoint);
    }

    private boolean skipTo(char last) throws IOException {
        int c = next();
        while (c != END && c != last) {
            int i = at; // most of a newsletter is styles, which are skipped here
            while (i < end && block[i] != last) {
                i++;
            }
            at = i;
            c = next();
        }
        return c != END;
    }

    private int next() throws IOException {
        if (pushedBack != NOTHING) {
            int c = pushedBack;
            pushedBack = NOTHING;
            return c;
        }
        if (at == end) {
            Computing.giveWay();
            end = Math.max(0, in.read(block, 0, block.length));
            at = 0;
            if (end == 0) {
                return END;
            }
        }
        return block[at++];
    }

    private static boolean isLetter(int c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
    }

    private static boolean isDigit(int c) {
        return c >= '0' && c <= '9';
    }

    private static boolean isSpace(int c) {
        return c == ' ' || c == '\t' || c == '\n' || c == '\r' || c == '\f' || c == 0xA0;
    }
}
