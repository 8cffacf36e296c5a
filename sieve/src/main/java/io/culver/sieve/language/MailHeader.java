package io.culver.sieve.language;

import io.culver.mime.HeaderBlock;
import io.culver.mime.HeaderField;
import io.culver.mime.MimeLimits;
import io.culver.mime.SenderFields;
import io.culver.model.PortableAddresses;
import io.culver.model.RawText;
import io.culver.model.Span;
import io.culver.model.sieve.MailLines;
import io.culver.sieve.delivery.Delivery;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** The header of the message, as the script sees and edits it. RFC 5293 */
public final class MailHeader {
    /** Octets of a header that can be edited, because each action may get a copy of it. */
    private static final int EDITED_OCTETS_MAX = 1 << 20;

    /** Steps for parsing an octet, or for checking the name of a field. */
    private static final int STEPS_EACH = 8;

    private static final Pattern CONTROL = Pattern.compile("\\p{Cntrl}++");

    private String octets;
    private HeaderBlock block;
    private boolean isEdited;

    private MailHeader(byte[] octets) {
        this.octets = new String(octets, StandardCharsets.ISO_8859_1);
        this.block = parsed(this.octets);
    }

    /** A tab at which a field is folded is compared as the space that users see. */
    private static HeaderBlock parsed(String octets) {
        return HeaderBlock.of(octets.replace("\n\t", "\n ").getBytes(StandardCharsets.ISO_8859_1));
    }

    static MailHeader of(Delivery delivery) {
        return new MailHeader(
                delivery.message().header().map(RawText::toBytes).orElseGet(() -> read(delivery)));
    }

    private static byte[] read(Delivery delivery) {
        Span span = delivery.message().structure().header();
        int length = (int) Math.min(span.length(), MimeLimits.HEADER_OCTETS_MAX);
        try (InputStream message = delivery.content().open()) {
            message.skipNBytes(span.offset());
            return message.readNBytes(length);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The fields with this name, ignoring case. Also spends the steps for parsing their values. */
    public List<HeaderField> all(Run run, String name) {
        return named(run, all(run), name);
    }

    /** As {@link #all(Run, String)}, among these fields. */
    static List<HeaderField> named(Run run, List<HeaderField> all, String name) {
        List<HeaderField> fields = all.stream().filter(field -> isNamed(field, name)).toList();
        for (HeaderField field : fields) {
            run.spend((long) STEPS_EACH * field.value().octets().length());
        }
        return fields;
    }

    private static boolean isNamed(HeaderField field, String name) {
        return field.name().equalsIgnoreCase(name);
    }

    /** All fields. */
    public List<HeaderField> all(Run run) {
        run.spend((long) STEPS_EACH * block.fields().size());
        return block.fields();
    }

    /** The whole header, if the script changed it. */
    Optional<RawText> edited() {
        return isEdited ? Optional.of(new RawText(octets)) : Optional.empty();
    }

    /** Adds a field at the beginning or at the end. */
    public void add(Run run, String name, String value, boolean isLast) {
        run.spend((long) STEPS_EACH * value.length());
        String field = field(name, value);
        if (isLast) {
            int end = octets.length() - blankLine().length();
            String before = octets.substring(0, end);
            String separator = before.isEmpty() || before.endsWith("\n") ? "" : "\r\n";
            replace(run, before + separator + field + octets.substring(end));
        } else {
            replace(run, field + octets);
        }
    }

    /** Removes those fields with this name whose numbers are given, counting from 0. */
    public void remove(Run run, String name, Set<Integer> numbers) {
        run.spend((long) STEPS_EACH * octets.length());
        var kept = new StringBuilder();
        int number = 0;
        for (String written : split()) {
            List<HeaderField> fields =
                    HeaderBlock.of(written.getBytes(StandardCharsets.ISO_8859_1)).fields();
            boolean isNamed = !fields.isEmpty() && isNamed(fields.getFirst(), name);
            if (!isNamed || !numbers.contains(number++)) {
                kept.append(written);
            }
        }
        if (kept.length() < octets.length()) {
            replace(run, kept.toString());
        }
    }

    /** Each field with its folded lines and line ends, and the blank line. */
    private List<String> split() {
        var fields = new ArrayList<String>();
        int start = 0;
        int end = 0;
        while (end < octets.length()) {
            int next = octets.indexOf('\n', end) + 1;
            end = next == 0 ? octets.length() : next;
            if (end == octets.length() || " \t".indexOf(octets.charAt(end)) < 0) {
                fields.add(octets.substring(start, end));
                start = end;
            }
        }
        return fields;
    }

    /** Whether the header is so long that its last fields may be missing here. */
    public boolean isCut(Run run) {
        run.spend(octets.length());
        return octets.length() >= MimeLimits.HEADER_OCTETS_MAX
                || octets.chars().filter(c -> c == '\n').count() > MimeLimits.HEADER_LINES_MAX;
    }

    /** Whether a blank line ends the header. Without one, the message has no body. RFC 5173 §4 */
    public boolean isEnded() {
        return !blankLine().isEmpty();
    }

    private String blankLine() {
        return octets.endsWith("\n\r\n") || octets.equals("\r\n")
                ? "\r\n"
                : octets.endsWith("\n\n") || octets.equals("\n") ? "\n" : "";
    }

    private void replace(Run run, String edited) {
        run.spend((long) STEPS_EACH * edited.length());
        if (edited.length() > EDITED_OCTETS_MAX) {
            throw run.error("the header is too long to be edited");
        }
        octets = edited;
        block = parsed(edited);
        isEdited = true;
    }

    /** A text as the value of a field: on one line, without control characters. */
    public static String value(String text) {
        return CONTROL.matcher(text).replaceAll(" ").strip();
    }

    /** Whether a text can be the name of a field. RFC 5322 §2.2 */
    public static boolean isName(String text) {
        return !text.isEmpty()
                && text.length() <= MimeLimits.FIELD_NAME_OCTETS_MAX
                && text.chars().allMatch(c -> c > ' ' && c < 0x7F && c != ':');
    }

    /** As one encoded word, a sender's field would have no address. RFC 2047 §5 */
    private static String field(String name, String value) {
        if (!PortableAddresses.isAscii(value)
                && SenderFields.NAMES.stream().anyMatch(name::equalsIgnoreCase)) {
            List<SenderFields.Author> authors =
                    SenderFields.authors(RawText.of(value.getBytes(StandardCharsets.UTF_8)));
            if (!authors.isEmpty() && authors.stream().allMatch(SenderFields.Author::isPlain)) {
                return SenderFields.written(name, authors).octets();
            }
        }
        return MailLines.field(name, value);
    }
}
