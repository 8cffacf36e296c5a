package io.culver.imap.wire;

import io.culver.mime.syntax.Terminals;
import io.culver.model.MailboxName;
import io.culver.model.ModSeq;
import io.culver.model.ModifiedUtf7;
import io.culver.model.NameForm;
import io.culver.model.RawText;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.Consumer;

/**
 * Writes the terminals of the grammar, and chooses the form of strings: atom, quoted or literal.
 * RFC 9051 §4.3
 */
public final class ResponseWriter implements Terminals {

    /**
     * The maximum size of the buffer; pieces of this size or more bypass it. Small pieces would
     * cost more system calls.
     */
    private static final int PIECE = 64 * 1024;

    /** Longer strings become literals, which a client can read without scanning them. */
    private static final int QUOTED_MAX = 1000;

    /** Of the highest {@code long}. */
    private static final int NUMBER_DIGITS = 19;

    private final OctetSink sink;
    private final boolean isUtf8;
    private final NameForm names;
    private byte[] buffer = new byte[256];
    private int used;

    /** Octets that the sink has received. */
    private long flushed;

    /**
     * @param isUtf8 whether quoted strings and mailbox names may be UTF-8, as in IMAP4rev2
     */
    public ResponseWriter(OctetSink sink, boolean isUtf8) {
        this(sink, isUtf8, NameForm.STANDARD);
    }

    /**
     * @param names the form in which the client sees mailbox names
     */
    public ResponseWriter(OctetSink sink, boolean isUtf8, NameForm names) {
        this.names = names;
        this.sink = sink;
        this.isUtf8 = isUtf8;
    }

    /** Whether strings may be UTF-8. */
    public boolean isUtf8() {
        return isUtf8;
    }

    @Override
    public ResponseWriter space() {
        return octet(' ');
    }

    public ResponseWriter crlf() {
        octet('\r');
        return octet('\n');
    }

    /** Writes protocol text as it is: an atom, or any text that needs no quoting. */
    @Override
    @SuppressWarnings("deprecation") // the newer methods copy twice
    public ResponseWriter atom(String ascii) {
        int at = 0;
        while (at < ascii.length()) {
            int end = Math.min(ascii.length(), at + PIECE);
            reserve(end - at);
            ascii.getBytes(at, end, buffer, used);
            used += end - at;
            at = end;
        }
        return this;
    }

    @Override
    public ResponseWriter nil() {
        return atom("NIL");
    }

    /** See {@link OctetSink#onDisconnect}. */
    public void onDisconnect(Runnable act) {
        sink.onDisconnect(act);
    }

    /** Writes a number that is not negative. */
    @Override
    public ResponseWriter number(long number) {
        int digits = digits(number);
        reserve(digits);
        used += digits;
        long rest = number;
        for (int at = used - 1; at >= used - digits; at--) {
            long tenth = rest / 10;
            buffer[at] = (byte) ('0' + (rest - 10 * tenth));
            rest = tenth;
        }
        return this;
    }

    private static int digits(long number) {
        long end = 10;
        for (int digits = 1; digits < NUMBER_DIGITS; digits++) {
            if (number < end) {
                return digits;
            }
            end *= 10;
        }
        return NUMBER_DIGITS;
    }

    public ResponseWriter uid(Uid uid) {
        return number(uid.value());
    }

    /** {@code uid-set}; the set must not be empty. */
    public ResponseWriter uids(UidSet uids) {
        return atom(uids.toString());
    }

    public ResponseWriter modSeq(ModSeq modSeq) {
        return number(modSeq.value());
    }

    @Override
    public <T> ResponseWriter list(Iterable<T> elements, Consumer<T> element) {
        octet('(');
        boolean isFirst = true;
        for (T each : elements) {
            if (!isFirst) {
                space();
            }
            isFirst = false;
            element.accept(each);
        }
        return octet(')');
    }

    /** {@code mailbox}: in modified UTF-7 for IMAP4rev1, in UTF-8 for IMAP4rev2. */
    public ResponseWriter mailbox(MailboxName name) {
        return astring(encoded(names.toShown(name)));
    }

    /** Encodes a shown name, or the start of one. */
    public String encoded(String shown) {
        return isUtf8 ? shown : ModifiedUtf7.encode(shown);
    }

    /** The hierarchy delimiter, in quotes. */
    public ResponseWriter separator() {
        return octet('"').octet(names.separator()).octet('"');
    }

    public NameForm names() {
        return names;
    }

    /** {@code astring}: an atom if possible. */
    public ResponseWriter astring(String text) {
        // NIL as an atom would mean that there is no string.
        return Characters.isAstringAtom(text) && !text.equalsIgnoreCase("NIL")
                ? atom(text)
                : string(text);
    }

    public ResponseWriter string(String text) {
        return string(new RawText(new String(utf8(text), StandardCharsets.ISO_8859_1)));
    }

    /** {@code string}; omits NUL, which it must not contain. RFC 9051 §4.3.1 */
    @Override
    public ResponseWriter string(RawText text) {
        String octets = text.octets().replace("\0", "");
        return isQuotable(octets) ? quoted(octets) : literal(octets);
    }

    private boolean isQuotable(String octets) {
        boolean is8Bit = false;
        for (int i = 0; i < octets.length(); i++) {
            char c = octets.charAt(i);
            if (c < ' ' || c == 0x7F) {
                return false;
            }
            is8Bit |= c > 0x7F;
        }
        return octets.length() <= QUOTED_MAX && (!is8Bit || (isUtf8 && Characters.isUtf8(octets)));
    }

    private ResponseWriter quoted(String octets) {
        boolean hasSpecials = octets.indexOf('"') >= 0 || octets.indexOf('\\') >= 0;
        return octet('"').atom(hasSpecials ? escaped(octets) : octets).octet('"');
    }

    private static String escaped(String octets) {
        return octets.replace("\\", "\\\\").replace("\"", "\\\"");
    }

    private ResponseWriter literal(String octets) {
        return literal(octets.length()).octets(octets.getBytes(StandardCharsets.ISO_8859_1));
    }

    /** Begins a literal; exactly {@code size} {@link #octets} must follow. */
    public ResponseWriter literal(long size) {
        return atom("{").number(size).atom("}").crlf();
    }

    /**
     * Begins a {@code literal8}; exactly {@code size} {@link #octets} must follow. RFC 9051 §4.3.1
     */
    public ResponseWriter literal8(long size) {
        return atom("~").literal(size);
    }

    /** Octets of a literal, in pieces of any size. */
    public ResponseWriter octets(byte[] octets) {
        if (octets.length >= PIECE) {
            flushWith(octets);
            return this;
        }
        return octets(octets, 0, octets.length);
    }

    /** The octets from {@code first} to before {@code end}, which are copied. */
    public ResponseWriter octets(byte[] octets, int first, int end) {
        for (int at = first; at < end; at += PIECE) {
            int count = Math.min(PIECE, end - at);
            reserve(count);
            System.arraycopy(octets, at, buffer, used, count);
            used += count;
        }
        return this;
    }

    /**
     * The same for {@code literal}, which must not contain NUL: it becomes 0x80. Removing it would
     * invalidate sizes and offsets. RFC 9051 §4.3.1
     */
    public ResponseWriter octetsWithoutNul(byte[] octets) {
        if (octets.length >= PIECE) {
            return octets(Nul.replaced(octets));
        }
        octets(octets);
        Nul.replace(buffer, used - octets.length, used); // in the processor's cache after copying
        return this;
    }

    /**
     * Human-readable text of a status response; replaces control characters, and without UTF-8 all
     * non-ASCII octets.
     */
    public ResponseWriter text(String text) {
        for (byte octet : utf8(text)) {
            int c = octet & 0xFF;
            octet(c < ' ' || c == 0x7F || (c > 0x7F && !isUtf8) ? '?' : c);
        }
        return this;
    }

    /** Writes the buffer to the sink. */
    public void flush() {
        if (used > 0) {
            int length = used;
            used = 0;
            flushed += length;
            sink.write(buffer, length);
        }
    }

    private void flushWith(byte[] piece) {
        int length = used;
        used = 0;
        flushed += length + piece.length;
        sink.write(buffer, length, piece);
    }

    /** The number of octets written so far, including the buffer. */
    public long written() {
        return flushed + used;
    }

    /**
     * Discards all but the first {@code written} octets.
     *
     * @return false if the sink has already received some of the others
     */
    public boolean truncate(long written) {
        if (written < flushed) {
            return false;
        }
        used = (int) (written - flushed);
        return true;
    }

    private ResponseWriter octet(int octet) {
        reserve(1);
        buffer[used++] = (byte) octet;
        return this;
    }

    private void reserve(int count) {
        if (used + count > PIECE) {
            flush();
        }
        if (used + count > buffer.length) {
            buffer = Arrays.copyOf(buffer, Math.min(PIECE, (used + count) * 2));
        }
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
