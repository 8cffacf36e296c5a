package io.culver.mime;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Decodes HTML and XML, which may name their charset themselves: in a {@code meta} element or in
 * the XML declaration. HTML standard §13.2.3.2
 */
public final class MarkupCharset {
    /** The standard suggests 1,024 octets, which the {@code html} tag of Outlook may exceed. */
    private static final int HEAD = 8 << 10;

    /** A comment or a declaration. Linear: no attempt that fails reads beyond the next tag. */
    private static final Pattern DECLARATION =
            Pattern.compile(
                    "<!--.*?(?:-->|\\z)|(?:<meta[\\s/][^<>]*?charset|<\\?xml\\s[^<>]*?encoding)"
                            + "\\s*+=[\\s\"']*+([\\w.:-]++)",
                    Pattern.CASE_INSENSITIVE | Pattern.DOTALL);

    private MarkupCharset() {}

    /**
     * Decodes a document as it is read.
     *
     * @param declared by the part's header; it counts unless it is unknown or US-ASCII, the default
     */
    public static Reader reader(InputStream octets, String declared) throws IOException {
        if (CharsetLabels.find(declared).filter(MarkupCharset::isMeant).isPresent()) {
            return Charsets.reader(octets, declared);
        }
        byte[] head = octets.readNBytes(HEAD);
        var whole = new SequenceInputStream(new ByteArrayInputStream(head), octets);
        return Charsets.reader(whole, namedIn(new String(head, StandardCharsets.ISO_8859_1)));
    }

    private static boolean isMeant(TextEncoding declared) {
        return !declared.charset().equals(StandardCharsets.US_ASCII);
    }

    /** Empty if the text is better guessed. */
    private static String namedIn(String head) {
        Matcher found = DECLARATION.matcher(head);
        while (found.find()) {
            String name = found.group(1);
            if (name != null && Charsets.isKnown(name)) {
                return isTrusted(name) ? name : "";
            }
        }
        return "";
    }

    /**
     * A name that could be read as ASCII is not in UTF-16. Templates name Windows-1252 for text in
     * UTF-8, and guessing decodes both.
     */
    private static boolean isTrusted(String name) {
        return Charsets.decode(new byte[] {'<', '>'}, name).equals("<>")
                && !CharsetLabels.find(name).orElseThrow().charset().name().equals("windows-1252");
    }
}
