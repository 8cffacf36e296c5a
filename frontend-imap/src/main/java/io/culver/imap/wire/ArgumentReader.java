package io.culver.imap.wire;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.imap.wire.MessageSet.Range;
import io.culver.mime.Charsets;
import io.culver.model.Computing;
import io.culver.model.Flag;
import io.culver.model.Flags;
import io.culver.model.InternalDate;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.model.ModSeq;
import io.culver.model.ModifiedUtf7;
import io.culver.model.NameForm;
import io.culver.model.RawText;
import io.culver.model.Secret;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Parses one command. A method that reads a production of RFC 9051 §9 throws {@link
 * ImapSyntaxException} if the input does not match it.
 *
 * <p>In the log of a dialogue, what {@link #string}, {@link #anyText} and {@link #value} read is
 * {@link Sensitivity#TEXT}, and all else is harmless. {@link #as} says otherwise.
 */
public final class ArgumentReader extends CommandCursor {

    /** The maximum nesting of lists, which bounds recursion. */
    public static final int MAX_DEPTH = 32;

    private static final long MAX_NUMBER = 0xFFFF_FFFFL;

    private final boolean isUtf8;
    private final NameForm names;
    private String tag = "";
    private boolean isUid;

    private byte depth; // fits beside the booleans: each command allocates a reader
    private boolean namesNumbers;
    private long highestUid;

    /** The charset that a search has named, unless it is UTF-8 or a subset of it. */
    private Optional<String> charset = Optional.empty();

    /**
     * @param isUtf8 whether mailbox names are UTF-8, as in IMAP4rev2
     */
    public ArgumentReader(Frame frame, boolean isUtf8) {
        this(frame, isUtf8, NameForm.STANDARD);
    }

    /**
     * @param names the form in which the client writes mailbox names
     */
    public ArgumentReader(Frame frame, boolean isUtf8, NameForm names) {
        super(frame);
        this.names = names;
        this.isUtf8 = isUtf8;
    }

    /**
     * Message sets contain UIDs from now on, because the command began with UID. RFC 9051 §6.4.9
     */
    public void useUids() {
        isUid = true;
    }

    /** {@link #anyText} is in this charset from now on. RFC 9051 §6.4.4 */
    public void useCharset(String name) {
        charset = Optional.of(name);
    }

    /** Whether the command began with UID. */
    public boolean isUid() {
        return isUid;
    }

    /** Whether a set of message numbers has been read so far. */
    public boolean namesNumbers() {
        return namesNumbers;
    }

    /** The highest UID in the message sets read so far; 0 if there is none. */
    public long highestUid() {
        return highestUid;
    }

    /** Whether UTF-8 was enabled. */
    public boolean isUtf8() {
        return isUtf8;
    }

    /** {@code tag = 1*<any ASTRING-CHAR except "+">}, followed by a space or the end. */
    public String tag() {
        String start = take(Characters::isTagChar, "tag");
        if (!isAtWordEnd()) {
            throw error("tag");
        }
        tag = start;
        return tag;
    }

    /** The tag of the command, which some responses contain. RFC 9051 §7.3.4 */
    public String commandTag() {
        return tag;
    }

    public ArgumentReader space() {
        token(' ', "space");
        return this;
    }

    public ArgumentReader open() {
        token('(', "(");
        if (++depth > MAX_DEPTH) {
            throw error("fewer nested parentheses");
        }
        return this;
    }

    public ArgumentReader close() {
        depth--;
        closeUncounted();
        return this;
    }

    /** Closes a parenthesis that was not read by {@link #open}. */
    public void closeUncounted() {
        token(')', ")");
    }

    /** Elements in parentheses, separated by spaces; may be empty. */
    public <T> List<T> list(Supplier<T> element) {
        open();
        List<T> elements = new ArrayList<>(countElements());
        while (!isNext(')')) {
            if (!elements.isEmpty()) {
                space();
            }
            Computing.giveWay();
            elements.add(element.get());
        }
        close();
        return elements;
    }

    @CanIgnoreReturnValue
    public String atom() {
        return take(Characters::isAtomChar, "atom");
    }

    /** An atom, converted to upper case. */
    public String keyword() {
        return atom().toUpperCase(Locale.ROOT);
    }

    /** Reads an atom and looks it up in any case; empty if the map does not contain it. */
    public <T> Optional<T> keyword(WordMap<T> known) {
        return take(Characters::isAtomChar, "atom", known);
    }

    /** {@code astring = 1*ASTRING-CHAR / string}; 8-bit octets are UTF-8 in either. */
    public String astring() {
        return utf8(offset(), astringOctets());
    }

    /** {@code string = quoted / literal}, as text. */
    public String string() {
        return utf8(offset(), as(Sensitivity.TEXT, this::octets));
    }

    private static String utf8(int start, String octets) {
        if (Characters.isAscii(octets)) {
            return octets; // the usual case
        }
        return Characters.decodeUtf8(octets)
                .orElseThrow(() -> new ImapSyntaxException(start, "text in UTF-8"));
    }

    private String astringOctets() {
        return isStringNext() ? octets() : take(Characters::isTextChar, "string");
    }

    /**
     * {@code astring} that need not be UTF-8. Unless a charset was named, other text is read as ISO
     * 8859-1, in which Angus Mail sends search strings after it has enabled UTF-8.
     */
    public String anyText() {
        int start = offset();
        String octets = as(Sensitivity.TEXT, this::astringOctets);
        if (charset.isEmpty()) {
            return Characters.decodeUtf8(octets).orElse(octets);
        }
        return Charsets.decodeStrictly(octets.getBytes(StandardCharsets.ISO_8859_1), charset.get())
                .orElseThrow(() -> new ImapSyntaxException(start, "text in the named charset"));
    }

    /** {@code astring} with its octets as they came: a stored hash may be of any charset. */
    public Secret password() {
        return Secret.of(
                as(Sensitivity.TEXT, this::astringOctets).getBytes(StandardCharsets.ISO_8859_1));
    }

    /** As {@link #restOfLine}, but with the octets as they came. */
    public Secret passwordInLine() {
        return Secret.of(octetsOfLine().getBytes(StandardCharsets.ISO_8859_1));
    }

    /** All of the line after one space, with further spaces; decoded as {@link #anyText}. */
    public String restOfLine() {
        String octets = octetsOfLine();
        return Characters.decodeUtf8(octets).orElse(octets);
    }

    private String octetsOfLine() {
        int start = offset();
        String octets = as(Sensitivity.TEXT, () -> take(c -> c >= 0, "argument"));
        if (octets.length() < 2 || octets.charAt(0) != ' ') {
            throw new ImapSyntaxException(start, "argument");
        }
        return octets.substring(1);
    }

    /** {@code value = nstring / literal8}; empty for NIL. RFC 5464 §5 */
    public Optional<RawText> value() {
        return acceptKeyword("NIL")
                ? Optional.empty()
                : Optional.of(
                        new RawText(
                                as(
                                        Sensitivity.TEXT,
                                        () -> isNext('"') ? quoted() : literal(true))));
    }

    private boolean isStringNext() {
        return isNext('"') || isLiteralNext();
    }

    private String octets() {
        return isNext('"') ? quoted() : literal(false);
    }

    /** The form of mailbox names. */
    public NameForm names() {
        return names;
    }

    /** {@code mailbox}; throws NO_SUCH_MAILBOX for an invalid name. */
    public MailboxName mailbox() {
        return writtenMailbox().name();
    }

    /** {@code mailbox} with its spelling; throws NO_SUCH_MAILBOX for an invalid name. */
    public WrittenName writtenMailbox() {
        return valid(newMailbox());
    }

    private static WrittenName valid(Optional<WrittenName> name) {
        return name.orElseThrow(
                () -> new MailException(MailError.NO_SUCH_MAILBOX, "invalid mailbox name"));
    }

    /** {@code mailbox}; empty for an empty name, which stands for the account. RFC 5464 §5 */
    public Optional<MailboxName> mailboxOrNone() {
        Optional<String> name = reference();
        return name.equals(Optional.of(""))
                ? Optional.empty()
                : Optional.of(valid(name.flatMap(it -> WrittenName.of(it, names))).name());
    }

    /** The {@code mailbox} argument of CREATE and RENAME; empty if the name is invalid. */
    public Optional<WrittenName> newMailbox() {
        return reference().flatMap(it -> WrittenName.of(it, names));
    }

    /** The reference argument of LIST: the start of a name; empty if its encoding is invalid. */
    public Optional<String> reference() {
        return decoded(astring());
    }

    /**
     * {@code list-mailbox = 1*list-char / string}: a pattern, encoded like a mailbox name; empty if
     * the encoding is invalid.
     */
    public Optional<String> listMailbox() {
        int start = offset();
        String octets = isStringNext() ? octets() : take(Characters::isListChar, "mailbox pattern");
        return decoded(utf8(start, octets));
    }

    /**
     * IMAP4rev1 encodes names in modified UTF-7, which is ASCII. A name with other characters is
     * accepted as it is, as in IMAP4rev2.
     */
    private Optional<String> decoded(String name) {
        return isUtf8 || !Characters.isAscii(name) ? Optional.of(name) : ModifiedUtf7.decode(name);
    }

    /** {@code sequence-set}, of UIDs if the command began with UID. */
    public MessageSet messageSet() {
        return isUid ? uidSet() : numberSet();
    }

    /** {@code seq-number}, a UID if the command began with UID. RFC 8508 §5 */
    public MessageSet oneMessage() {
        long number = sequenceNumber();
        Ranges range = Ranges.copyOf(List.of(new Range(number, number)));
        return isUid ? byUid(range) : new MessageSet.ByNumber(range);
    }

    /** {@code sequence-set} that always contains UIDs. */
    public MessageSet uidSet() {
        return accept('$') ? new MessageSet.Saved() : byUid(ranges());
    }

    private MessageSet byUid(Ranges ranges) {
        highestUid = Math.max(highestUid, ranges.highest());
        return new MessageSet.ByUid(ranges);
    }

    /** {@code sequence-set} that always contains message numbers. */
    public MessageSet numberSet() {
        return accept('$') ? new MessageSet.Saved() : new MessageSet.ByNumber(knownNumbers());
    }

    /** {@code known-sequence-set}: message numbers. RFC 7162 §7 */
    public List<Range> knownNumbers() {
        namesNumbers = true;
        return ranges();
    }

    /** {@code known-uid-set}: UIDs of messages that may no longer exist. RFC 7162 §7 */
    public List<Range> knownUids() {
        return ranges();
    }

    /** Whether the next character can begin a {@code sequence-set}. */
    public boolean isSetNext() {
        return isNext('$') || isNext('*') || Characters.isDigit(peek());
    }

    private Ranges ranges() {
        var ranges = new Ranges.Builder(countRanges());
        do {
            long first = sequenceNumber();
            ranges.add(first, accept(':') ? sequenceNumber() : first);
        } while (accept(','));
        return ranges.build();
    }

    /** {@code seq-number = nz-number / "*"} */
    private long sequenceNumber() {
        return accept('*') ? Range.HIGHEST : positive();
    }

    /** {@code nz-number}: from 1 to 4,294,967,295. */
    public long positive() {
        int start = offset();
        long number = number();
        if (number == 0) {
            throw new ImapSyntaxException(start, "number above 0");
        }
        return number;
    }

    /** {@code number}: up to 4,294,967,295. */
    public long number() {
        return number(MAX_NUMBER);
    }

    /** {@code number64}: up to 2^63 - 1. */
    public long number64() {
        return number(Long.MAX_VALUE);
    }

    /**
     * {@code mod-sequence-valzer}: from 0 to 2^63 - 1. Also used for {@code mod-sequence-value},
     * where clients without a known mod-sequence send 0. RFC 7162 §7
     */
    public ModSeq modSeq() {
        return new ModSeq(number64());
    }

    /** {@code flag-list} */
    public Flags flagList() {
        return Flags.copyOf(list(this::flag));
    }

    /** {@code flag} that a client can set, which excludes {@code \Recent}. */
    public Flag flag() {
        int start = offset();
        String name = take(c -> c == '\\' || Characters.isTextChar(c), "flag");
        try {
            return Flag.of(name);
        } catch (IllegalArgumentException bad) {
            throw new ImapSyntaxException(start, "flag that clients can set");
        }
    }

    /** {@code date-time}, which is always quoted. */
    public InternalDate dateTime() {
        int start = offset();
        return Dates.parseDateTime(quoted())
                .orElseThrow(() -> new ImapSyntaxException(start, "date and time"));
    }

    /** {@code date = date-text / DQUOTE date-text DQUOTE} */
    public LocalDate date() {
        int start = offset();
        String written = isNext('"') ? quoted() : atom();
        return Dates.parseDate(written).orElseThrow(() -> new ImapSyntaxException(start, "date"));
    }
}
