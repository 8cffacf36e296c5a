package io.culver.jmap.message;

import io.culver.jmap.core.Ijson;
import io.culver.jmap.core.RequestRooms;
import io.culver.mime.CaseFolding;
import io.culver.mime.PartText;
import io.culver.mime.Spellings;
import io.culver.mime.TextUse;
import io.culver.mime.text.Substrings;
import io.culver.mime.text.TextSpans;
import io.culver.model.BodyPart;
import io.culver.model.Normalization;
import io.culver.model.SearchCriteria;
import io.culver.model.Span;
import io.culver.model.email.EmailFilter;
import io.culver.model.email.ObjectIds;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Marks the texts of a filter in the subject and the body of an email. The index also finds links
 * and attached documents, which get no snippet. RFC 8621 §5
 */
public final class Snippets {
    private static final int PREVIEW_OCTETS = 255;

    /** Characters before the first match. */
    private static final int CONTEXT = 30;

    /** The beginning of the first text parts, where most matches are, is read first. */
    private static final int READ_OCTETS = 256 << 10;

    private static final int READ_PARTS = 4;

    /** Octets of whole parts that one call reads for the emails without such a match. */
    private static final long WHOLE_OCTETS = 256 << 20;

    /** Characters that are compared at a time. */
    private static final int WINDOW = 1 << 16;

    /** Those that the next window repeats: a match, and the preview around it. */
    private static final int OVERLAP = 1 << 12;

    /** The texts of a filter that are marked. */
    private static final int TEXTS = 16;

    private static final String OPEN = "<mark>";
    private static final String CLOSE = "</mark>";
    private final Optional<List<String>> inSubject;
    private final Optional<List<String>> inBody;
    private long octetsLeft = WHOLE_OCTETS;

    public Snippets(EmailFilter filter) {
        List<SearchCriteria.OfText> all = wanted(filter, true).toList();
        inSubject = folded(all.stream().filter(Snippets::searchesSubject));
        inBody = folded(all.stream().filter(Snippets::searchesBody));
    }

    private static boolean searchesSubject(SearchCriteria.OfText criterion) {
        if (criterion instanceof SearchCriteria.Header(var field, _)) {
            return field.equalsIgnoreCase("subject");
        }
        return criterion instanceof SearchCriteria.Text;
    }

    private static boolean searchesBody(SearchCriteria.OfText criterion) {
        return criterion instanceof SearchCriteria.Text || criterion instanceof SearchCriteria.Body;
    }

    private static Stream<SearchCriteria.OfText> wanted(EmailFilter filter, boolean isWanted) {
        if (filter instanceof EmailFilter.Group group) {
            return group.conditions().stream()
                    .flatMap(it ->
                            wanted(it, isWanted != (group.operator() == EmailFilter.Operator.NOT)));
        }
        return isWanted && filter instanceof EmailFilter.Text it
                ? Stream.of(it.wanted())
                : Stream.empty();
    }

    /** The longest first; empty if there is none. */
    private static Optional<List<String>> folded(Stream<SearchCriteria.OfText> criteria) {
        List<String> texts =
                criteria.map(it -> CaseFolding.foldWanted(it.text()).strip())
                        .filter(it -> !it.isEmpty())
                        .distinct()
                        .sorted(Comparator.comparingInt(String::length).reversed())
                        .map(it -> it.substring(0, Math.min(it.length(), PREVIEW_OCTETS)))
                        .limit(TEXTS)
                        .toList();
        return Optional.of(texts).filter(it -> !it.isEmpty());
    }

    private static String oneLine(String text) {
        return Ijson.clean(Normalization.of(text, Normalizer.Form.NFC))
                .replaceAll("\\s+", " ")
                .strip();
    }

    public ObjectNode of(ReadEmail email, RequestRooms.Room room) {
        Optional<String> subject = inSubject.flatMap(texts -> markedSubject(email, texts, room));
        Optional<String> preview = inBody.flatMap(texts -> firstPreview(email, texts));
        return Ijson.object()
                .put("emailId", ObjectIds.of(email.row().orElseThrow().id()))
                .put("subject", subject.orElse(null))
                .put("preview", preview.orElse(null));
    }

    private static Optional<String> markedSubject(
            ReadEmail email, List<String> texts, RequestRooms.Room room) {
        JsonNode subject =
                HeaderProperties.of("header:Subject:asText", room)
                        .apply(email.header(email.structure(), room));
        return subject.stringValueOpt()
                .filter(text -> !marks(text, texts).isEmpty())
                .map(text -> marked(text, marks(text, texts), Integer.MAX_VALUE));
    }

    /** Reads no further part once one has a match. */
    private Optional<String> firstPreview(ReadEmail email, List<String> texts) {
        List<BodyPart> parts =
                Stream.of(
                                email.lists().text(),
                                email.lists().html(),
                                TextSpans.parts(email.structure()))
                        .flatMap(List::stream)
                        .filter(it -> it.fields().type().octets().equalsIgnoreCase("text"))
                        .distinct()
                        .toList();
        Optional<String> preview = Optional.empty();
        for (int i = 0; i < Math.min(parts.size(), READ_PARTS) && preview.isEmpty(); i++) {
            preview = preview(email, parts.get(i), READ_OCTETS, texts);
        }
        for (int i = 0; i < parts.size() && preview.isEmpty(); i++) {
            long length = parts.get(i).body().length();
            long cost = Math.max(length, READ_OCTETS); // so that it bounds the reads, too
            if ((i >= READ_PARTS || length > READ_OCTETS) && cost <= octetsLeft) {
                octetsLeft -= cost;
                preview = preview(email, parts.get(i), length, texts);
            }
        }
        return preview;
    }

    private static Optional<String> preview(
            ReadEmail email, BodyPart part, long octets, List<String> texts) {
        var span = new Span(part.body().offset(), Math.min(octets, part.body().length()));
        try (InputStream body = email.open(span)) {
            Optional<Reader> text = PartText.of(part.fields(), body, TextUse.DISPLAY);
            return text.isEmpty() ? Optional.empty() : preview(text.get(), texts);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Optional<String> preview(Reader text, List<String> texts) throws IOException {
        var window = new StringBuilder();
        char[] block = new char[OVERLAP];
        boolean isFound = false;
        while (true) {
            int count = text.read(block);
            window.append(block, 0, Math.max(count, 0));
            if (count >= 0 && window.length() < WINDOW + (isFound ? OVERLAP : 0)) {
                continue;
            }
            // Marking is slow, so it waits for a match, and for the text that follows it.
            if (isFound || count < 0) {
                Optional<String> preview = preview(oneLine(window.toString()), texts);
                if (preview.isPresent() || count < 0) {
                    return preview;
                }
            }
            isFound =
                    !isFound
                            && texts.stream()
                                    .anyMatch(CaseFolding.fold(window.toString())::contains);
            window.delete(0, isFound ? 0 : window.length() - 2 * OVERLAP);
        }
    }

    private static Optional<String> preview(String text, List<String> texts) {
        BitSet marks = marks(text, texts);
        if (marks.isEmpty()) {
            return Optional.empty();
        }
        int start = previewStart(text, marks.nextSetBit(0));
        return Optional.of(
                marked(text.substring(start), marks.get(start, text.length()), PREVIEW_OCTETS));
    }

    /** The characters that match once they are folded, as a search compares them. */
    private static BitSet marks(String text, List<String> texts) {
        var folded = new StringBuilder();
        int[] origin = new int[256];
        for (int at = 0;
                at < text.length() && folded.length() < 2 * READ_OCTETS;
                at = text.offsetByCodePoints(at, 1)) {
            String next = CaseFolding.fold(Character.toString(text.codePointAt(at)));
            boolean isSecondSpace =
                    next.equals(" ")
                            && !folded.isEmpty()
                            && folded.charAt(folded.length() - 1) == ' ';
            if (isBehindBreakInWord(folded, next)) {
                folded.setLength(folded.length() - 1);
            } else if (impliesSpace(folded, next)) {
                next = " " + next;
            }
            for (int i = 0; i < next.length() && !isSecondSpace; i++) {
                origin =
                        folded.length() < origin.length
                                ? origin
                                : Arrays.copyOf(origin, 2 * origin.length);
                origin[folded.length()] = at;
                folded.append(next.charAt(i));
            }
        }
        var marks = new BitSet();
        byte[] longest = longestMatches(folded.toString(), texts);
        for (int at = 0; at < longest.length; ) {
            int length = Byte.toUnsignedInt(longest[at]);
            if (length > 0) {
                marks.set(origin[at], origin[at + length - 1] + 1);
            }
            at += Math.max(1, length);
        }
        return marks;
    }

    private static boolean impliesSpace(StringBuilder folded, String next) {
        return !folded.isEmpty()
                && !next.isEmpty()
                && Spellings.impliesSpace(
                        folded.codePointBefore(folded.length()), next.codePointAt(0));
    }

    /** Whether the folded text ends in a space that counts as nothing before the next character. */
    private static boolean isBehindBreakInWord(StringBuilder folded, String next) {
        int space = folded.length() - 1;
        return space > 0
                && folded.charAt(space) == ' '
                && !next.isEmpty()
                && Spellings.ignoresSpace(folded.codePointBefore(space), next.codePointAt(0));
    }

    /** For each offset, the length of the longest text that begins there, or 0. */
    private static byte[] longestMatches(String folded, List<String> texts) {
        byte[] lengths = new byte[folded.length()];
        for (String text : texts.reversed()) {
            Substrings.starts(folded, text).stream()
                    .forEach(at -> lengths[at] = (byte) text.length());
        }
        return lengths;
    }

    /** The first word that begins in the context of the match, or else the match itself. */
    private static int previewStart(String text, int match) {
        if (match <= CONTEXT) {
            return 0;
        }
        int space = text.indexOf(' ', match - CONTEXT);
        return space < 0 ? match : Math.min(match, space + 1);
    }

    /** Is cut between characters, and closes its last mark. */
    private static String marked(String text, BitSet marks, int most) {
        var html = new StringBuilder();
        int octets = CLOSE.length();
        boolean isOpen = false;
        for (int at = 0; at < text.length(); at = text.offsetByCodePoints(at, 1)) {
            String next =
                    (marks.get(at) == isOpen ? "" : isOpen ? CLOSE : OPEN)
                            + Character.toString(text.codePointAt(at))
                                    .replace("&", "&amp;")
                                    .replace("<", "&lt;")
                                    .replace(">", "&gt;");
            octets += next.getBytes(StandardCharsets.UTF_8).length;
            if (octets > most) {
                break;
            }
            html.append(next);
            isOpen = marks.get(at);
        }
        return html.append(isOpen ? CLOSE : "").toString();
    }
}
