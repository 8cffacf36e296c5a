package io.culver.jmap.message;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.culver.jmap.core.Ijson;
import io.culver.jmap.core.RequestRooms;
import io.culver.mime.PartText;
import io.culver.model.BodyPart;
import io.culver.model.SearchCriteria;
import io.culver.model.Span;
import io.culver.model.email.EmailFilter;
import io.culver.model.email.ObjectIds;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Marks the texts of a filter in the subject and the body of an email. The index also finds other
 * spellings and attachments, which get no snippet. RFC 8621 §5
 */
public final class Snippets {
    private static final int PREVIEW_OCTETS = 255;

    /** Characters before the first match. */
    private static final int CONTEXT = 30;

    /** Of each of the first text parts. */
    private static final int READ_OCTETS = 256 << 10;

    private static final int READ_PARTS = 4;
    private static final String OPEN = "<mark>";
    private static final String CLOSE = "</mark>";
    private final Optional<Pattern> inSubject;
    private final Optional<Pattern> inBody;

    public Snippets(EmailFilter filter) {
        List<SearchCriteria.OfText> all = wanted(filter, true).toList();
        inSubject = pattern(all.stream().filter(Snippets::searchesSubject));
        inBody = pattern(all.stream().filter(Snippets::searchesBody));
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

    private static Optional<Pattern> pattern(Stream<SearchCriteria.OfText> texts) {
        return texts.map(it -> oneLine(it.text()))
                .filter(it -> !it.isEmpty())
                .distinct()
                .sorted(Comparator.comparingInt(String::length).reversed())
                .map(it -> Pattern.quote(it.substring(0, Math.min(it.length(), PREVIEW_OCTETS))))
                .limit(16)
                .reduce((a, b) -> a + "|" + b)
                .map(it -> Pattern.compile(it, Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE));
    }

    private static String oneLine(String text) {
        return Ijson.clean(Normalizer.normalize(text, Normalizer.Form.NFC))
                .replaceAll("\\s+", " ")
                .strip();
    }

    public ObjectNode of(ReadEmail email, RequestRooms.Room room) {
        Optional<String> subject =
                inSubject.flatMap(pattern -> markedSubject(email, pattern, room));
        Optional<String> preview = inBody.flatMap(pattern -> firstPreview(email, pattern));
        return Ijson.object()
                .put("emailId", ObjectIds.of(email.row().orElseThrow().id()))
                .put("subject", subject.orElse(null))
                .put("preview", preview.orElse(null));
    }

    private static Optional<String> markedSubject(
            ReadEmail email, Pattern pattern, RequestRooms.Room room) {
        JsonNode subject =
                HeaderProperties.of("header:Subject:asText", room)
                        .apply(email.header(email.structure(), room));
        return Optional.ofNullable(subject.textValue())
                .filter(pattern.asPredicate())
                .map(text -> marked(text, pattern, Integer.MAX_VALUE));
    }

    /** Reads no further part once one has a match. */
    private static Optional<String> firstPreview(ReadEmail email, Pattern pattern) {
        return Stream.concat(email.lists().text().stream(), email.lists().html().stream())
                .distinct()
                .limit(READ_PARTS)
                .flatMap(part -> preview(text(email, part), pattern).stream())
                .findFirst();
    }

    private static String text(ReadEmail email, BodyPart part) {
        try {
            var beginning =
                    new Span(part.body().offset(), Math.min(READ_OCTETS, part.body().length()));
            Optional<Reader> text = PartText.of(part.fields(), email.open(beginning));
            return text.isEmpty() ? "" : oneLine(text.get().readAllAsString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Optional<String> preview(String text, Pattern pattern) {
        Matcher match = pattern.matcher(text);
        if (!match.find()) {
            return Optional.empty();
        }
        String shown = text.substring(previewStart(text, match.start()));
        return Optional.of(marked(shown, pattern, PREVIEW_OCTETS));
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
    private static String marked(String text, Pattern pattern, int most) {
        var marks = new BitSet();
        pattern.matcher(text)
                .results()
                .takeWhile(it -> it.start() < most)
                .forEach(it -> marks.set(it.start(), it.end()));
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
