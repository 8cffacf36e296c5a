package io.culver.lmtp.filter;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.culver.mime.EncodedWords;
import io.culver.mime.SenderFields;
import io.culver.mime.SenderFields.Author;
import io.culver.model.RawText;
import java.net.IDN;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The From fields of a header that a stranger has written. Parsers disagree about odd forms, so
 * such a field counts for every domain that it mentions.
 *
 * @param header one character for each octet
 */
record FromFields(String header) {
    /** Longer fields are not analyzed, and count for all domains. No real one has this length. */
    private static final int OCTETS_MAX = 4096;

    /** Characters of the author that a rewritten field shows. */
    private static final int NAME_MAX = 150;

    private static final String NOT_UTF_8 = "\uFFFD";

    /** The relay gets a line end for a bare CR, too. */
    private static final Pattern NAME = Pattern.compile("(?i)(?<![^\\r\\n])From[ \\t]*+:");

    private static final Pattern END = Pattern.compile("(?:\\n|\\r(?!\\n))(?![ \\t])");
    private static final Pattern REPLY_TO = Pattern.compile("(?im)^Reply-To[ \\t]*+:");

    /** One address, with or without a display name. */
    private static final Pattern SIMPLE =
            Pattern.compile("(?:\"[^\"\\\\]*+\"\\s*+|[^\"\\\\@<>(),;:]*+)<([^<>]++)>|([^<>]++)");

    private static final Pattern BETWEEN_DOMAINS = Pattern.compile("[\\p{ASCII}&&[^-.\\w]]++");

    /** Below a country's domain, as in co.uk, these labels belong to no organization. */
    private static final Set<String> PUBLIC_LABELS =
            Set.of("ac", "co", "com", "edu", "go", "gob", "gov", "ne", "net", "or", "org");

    /** Their values, unfolded. Ends once they exceed the limit. */
    private List<String> values() {
        List<String> values = new ArrayList<>();
        Matcher name = NAME.matcher(header);
        Matcher end = END.matcher(header);
        int octets = 0;
        while (octets <= OCTETS_MAX && name.find()) {
            int last = end.find(name.end()) ? end.start() : header.length();
            String value = header.substring(name.end(), Math.min(last, name.end() + OCTETS_MAX));
            values.add(value.replace("\r", "").replace("\n", ""));
            octets += last - name.start();
        }
        if (octets > OCTETS_MAX) {
            values.add("x".repeat(OCTETS_MAX));
        }
        return values;
    }

    /** The address, if there is one field with one author, which every parser reads alike. */
    Optional<String> onlyAddress() {
        List<String> values = values();
        Matcher simple = SIMPLE.matcher(values.size() == 1 ? utf8(values.getFirst()).strip() : "");
        return simple.matches()
                ? Optional.of(simple.group(simple.start(1) < 0 ? 2 : 1))
                        .filter(it -> new Author("", it).isPlain() && !it.contains(NOT_UTF_8))
                : Optional.empty();
    }

    /** Whether a field has this text, in any case. */
    boolean mention(String address) {
        return utf8(String.join(" ", values()))
                .toLowerCase(Locale.ROOT)
                .contains(address.toLowerCase(Locale.ROOT));
    }

    /**
     * Whether a receiver may take an author for one of the same organization as this domain, so
     * that SPF for the domain passes DMARC. RFC 7489 §3.1.2
     */
    boolean mayAlignWith(String domain) {
        String text = String.join(" ", values());
        if (text.length() > OCTETS_MAX) {
            return true;
        }
        String other = canonical(domain);
        return onlyAddress()
                .map(it -> Stream.of(it.substring(it.indexOf('@') + 1)))
                .orElseGet(this::mentionedDomains)
                .map(FromFields::canonical)
                .anyMatch(it -> isWithin(it, organization(other)) || isWithin(other, it));
    }

    private Stream<String> mentionedDomains() {
        return values().stream()
                .flatMap(FromFields::readings)
                .flatMap(BETWEEN_DOMAINS::splitAsStream)
                .filter(it -> it.indexOf('.') > 0);
    }

    private static Stream<String> readings(String value) {
        return Stream.concat(
                Stream.of(value, utf8(value), EncodedWords.decode(new RawText(value))),
                authors(value).map(Author::address));
    }

    private static Stream<Author> authors(String value) {
        return SenderFields.authors(new RawText(value)).stream();
    }

    private static String utf8(String octets) {
        return new String(octets.getBytes(ISO_8859_1), UTF_8);
    }

    private static String canonical(String domain) {
        String ascii;
        try {
            ascii = IDN.toASCII(domain, IDN.ALLOW_UNASSIGNED);
        } catch (IllegalArgumentException _) {
            ascii = domain;
        }
        return ascii.toLowerCase(Locale.ROOT).replaceFirst("\\.++$", "");
    }

    /** Errs towards the larger organization where it lacks the list of public suffixes. */
    private static String organization(String domain) {
        List<String> labels = List.of(domain.split("\\.", -1));
        int count = labels.size();
        boolean hasLongSuffix =
                count > 2
                        && labels.getLast().length() == 2
                        && PUBLIC_LABELS.contains(labels.get(count - 2));
        return String.join(
                ".", labels.subList(Math.max(0, count - (hasLongSuffix ? 3 : 2)), count));
    }

    private static boolean isWithin(String domain, String parent) {
        return domain.equals(parent) || domain.endsWith("." + parent);
    }

    /** The header with this address as its only author, as a mailing list would send it. */
    String replacedBy(String address) {
        Optional<String> former = onlyAddress();
        String name =
                values().stream()
                        .limit(1)
                        .flatMap(FromFields::authors)
                        .findFirst()
                        .map(it -> it.name().isBlank() ? it.address() : it.name())
                        .orElse("Unknown")
                        .codePoints()
                        .filter(it -> !Character.isISOControl(it))
                        .limit(NAME_MAX)
                        .collect(
                                StringBuilder::new,
                                StringBuilder::appendCodePoint,
                                StringBuilder::append)
                        .toString();
        List<Author> replyTo =
                former
                        .filter(_ -> !REPLY_TO.matcher(header).find())
                        .map(it -> new Author("", it))
                        .stream()
                        .toList();
        return SenderFields.written("From", List.of(new Author(name + " (forwarded)", address)))
                        .octets()
                + SenderFields.written("Reply-To", replyTo).octets()
                + NAME.matcher(header).replaceAll("X-Original-From:");
    }
}
