package io.culver.jmap.compose;

import com.fasterxml.jackson.databind.JsonNode;
import io.culver.jmap.core.Given;
import io.culver.jmap.core.JmapLimits;
import io.culver.jmap.core.WrongProperties;
import io.culver.jmap.message.HeaderName;
import io.culver.model.email.SetError;
import jakarta.mail.internet.ContentDisposition;
import jakarta.mail.internet.ContentType;
import jakarta.mail.internet.ParameterList;
import jakarta.mail.internet.ParseException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads the body parts of a new email. For one use. RFC 8621 §4.1.4, §4.6 */
final class NewBody {
    static final Set<String> PROPERTIES =
            Set.of("bodyStructure", "bodyValues", "textBody", "htmlBody", "attachments");
    private static final String TOKEN = "[\\w!#$%&'*+.^`|~-]++";
    private final Given email;
    private final WrongProperties wrong;
    private final Function<String, Optional<Supplier<InputStream>>> blobs;
    private final Supplier<String> boundaries;
    private final Set<String> missing = new LinkedHashSet<>();
    private int count;

    NewBody(
            Given email,
            WrongProperties wrong,
            Function<String, Optional<Supplier<InputStream>>> blobs,
            Supplier<String> boundaries) {
        this.email = email;
        this.wrong = wrong;
        this.blobs = blobs;
        this.boundaries = boundaries;
    }

    /** Fails with a {@link SetError}, also for what was noted as wrong before. */
    NewPart read() {
        wrong.check(
                "bodyValues",
                () ->
                        email.find("bodyValues").stream()
                                .flatMap(Given::properties)
                                .forEach(this::checkValue));
        Optional<NewPart> root;
        if (email.find("bodyStructure").isPresent()) {
            Stream.of("textBody", "htmlBody", "attachments")
                    .filter(it -> email.find(it).isPresent())
                    .forEach(it -> wrong.add(it, it + " cannot stand beside bodyStructure"));
            root = part(email.get("bodyStructure"), "text/plain", "", 0);
        } else {
            root = fromLists();
        }
        wrong.refuse();
        if (!missing.isEmpty()) {
            throw new SetError("blobNotFound", "There is no such blob", List.copyOf(missing), 0);
        }
        return root.orElseGet(
                () -> NewPart.text(new NewHeader(), new ContentType("text", "plain", null), ""));
    }

    private void checkValue(Given value) {
        value.allow("value isEncodingProblem isTruncated");
        Stream.of("isEncodingProblem", "isTruncated")
                .filter(value::has)
                .forEach(it ->
                        wrong.add("bodyValues/" + value.name() + "/" + it, it + " must be false"));
    }

    /** Attachments that the HTML can show are related to it. */
    private Optional<NewPart> fromLists() {
        List<NewPart> alternatives = only("textBody", "text/plain");
        List<NewPart> related = only("htmlBody", "text/html");
        List<NewPart> mixed = new ArrayList<>();
        for (Given it :
                wrong.find(email, "attachments", list -> numbered("attachments", list))
                        .orElse(List.of())) {
            boolean isShown =
                    !related.isEmpty()
                            && it.json().hasNonNull("cid")
                            && it.json()
                                    .path("disposition")
                                    .asText("inline")
                                    .equalsIgnoreCase("inline");
            part(it, "text/plain", isShown ? "inline" : "attachment", 0)
                    .ifPresent((isShown ? related : mixed)::add);
        }
        joined("related", related).ifPresent(alternatives::add);
        joined("alternative", alternatives).ifPresent(mixed::addFirst);
        return joined("mixed", mixed);
    }

    private Optional<NewPart> joined(String subtype, List<NewPart> parts) {
        return parts.size() < 2
                ? parts.stream().findAny()
                : Optional.of(
                        NewPart.multipart(
                                new NewHeader(),
                                new ContentType("multipart", subtype, null),
                                boundaries.get(),
                                parts));
    }

    private List<NewPart> only(String property, String type) {
        List<NewPart> parts = new ArrayList<>();
        wrong.find(email, property, it -> numbered(property, it))
                .ifPresent(all -> {
                    all.forEach(it -> part(it, type, "", 0).ifPresent(parts::add));
                    if (all.size() != 1 || !parts.stream().allMatch(it -> it.type().match(type))) {
                        wrong.add(property, property + " must have one part of the type " + type);
                    }
                });
        return parts;
    }

    private static List<Given> numbered(String path, Given list) {
        List<Given> all = list.list();
        return IntStream.range(0, all.size())
                .mapToObj(it -> new Given(path + "/" + it, all.get(it).json()))
                .toList();
    }

    /** Absent if it is wrong. Type and disposition are those for a part that names none. */
    private Optional<NewPart> part(Given part, String textType, String disposition, int depth) {
        if (++count > JmapLimits.PARTS || depth > JmapLimits.PART_DEPTH) {
            throw new SetError(
                    "tooLarge", "The email has too many parts, or too many levels of them");
        }
        return wrong.read(
                part,
                _ -> {
                    NewHeader header = header(part);
                    ContentType type = type(part, header, textType);
                    var parameters = new ParameterList();
                    part.find("name")
                            .map(NewHeader::oneLine)
                            .ifPresent(name -> {
                                parameters.set("filename", name, "utf-8");
                                type.getParameterList().set("name", name, "utf-8");
                            });
                    part.find("disposition")
                            .map(it -> NewHeader.matching(it, TOKEN, "a word"))
                            .or(() ->
                                    Optional.of(disposition)
                                            .filter(it ->
                                                    !it.isEmpty()
                                                            && !header.has("content-disposition")))
                            .ifPresent(it ->
                                    header.add(
                                            "Content-Disposition",
                                            new ContentDisposition(it, parameters).toString()));
                    return content(part, header, type, depth);
                });
    }

    private NewHeader header(Given part) {
        var header = new NewHeader();
        part.properties()
                .filter(it -> !it.json().isNull())
                .forEach(it ->
                        wrong.check(
                                part.name() + "/" + it.name(),
                                () -> {
                                    switch (it.name()) {
                                        case "partId",
                                                "blobId",
                                                "subParts",
                                                "type",
                                                "name",
                                                "disposition" -> {}
                                        case "size", "charset" -> {
                                            if (part.find("partId").isPresent()) {
                                                throw it.invalid("left out beside partId");
                                            }
                                        }
                                        case "cid" ->
                                                header.add("Content-ID", NewHeader.bracketed(it));
                                        case "location" ->
                                                header.add(
                                                        "Content-Location",
                                                        NewHeader.matching(it, "[!-~]++", "a URI"));
                                        case "language" -> {
                                            if (!it.list().isEmpty()) {
                                                header.add(
                                                        "Content-Language",
                                                        NewHeader.joined(
                                                                it,
                                                                ", ",
                                                                tag ->
                                                                        NewHeader.matching(
                                                                                tag,
                                                                                TOKEN,
                                                                                "a language tag")));
                                            }
                                        }
                                        default -> {
                                            HeaderName name = HeaderName.parse(it.name());
                                            if (name.field()
                                                    .equalsIgnoreCase(
                                                            "Content-Transfer-Encoding")) {
                                                throw it.invalid("left out");
                                            }
                                            header.add(name, it);
                                        }
                                    }
                                }));
        return header;
    }

    private static ContentType type(Given part, NewHeader header, String textType) {
        String text =
                part.find("type")
                        .map(it -> NewHeader.matching(it, "[ -~]{1,998}", "a media type"))
                        .or(() -> header.take("content-type"))
                        .orElse(
                                !part.json().path("subParts").isEmpty()
                                        ? "multipart/mixed"
                                        : part.find("partId").isPresent()
                                                        || part.name().matches("(text|html)Body/0")
                                                ? textType
                                                : "application/octet-stream");
        try {
            var type = new ContentType(text);
            if (type.getParameterList() == null) {
                type.setParameterList(new ParameterList());
            }
            part.find("charset")
                    .ifPresent(it ->
                            type.setParameter(
                                    "charset",
                                    NewHeader.matching(it, TOKEN, "the name of a charset")));
            return type;
        } catch (ParseException _) {
            throw part.get("type").invalid("a media type");
        }
    }

    private NewPart content(Given part, NewHeader header, ContentType type, int depth) {
        List<Given> parts =
                part.find("subParts")
                        .map(it -> numbered(part.name() + "/subParts", it))
                        .orElse(List.of());
        Optional<String> partId = part.find("partId").map(Given::text);
        Optional<String> blobId = part.find("blobId").map(Given::text);
        if (type.match("multipart/*")
                ? parts.isEmpty() || partId.isPresent() || blobId.isPresent()
                : !parts.isEmpty() || partId.isPresent() == blobId.isPresent()) {
            throw part.invalid("a multipart with subParts, or have either partId or blobId");
        }
        if (partId.isPresent()) {
            JsonNode value = email.json().path("bodyValues").path(partId.get()).path("value");
            if (!value.isTextual()) {
                wrong.add(part.name() + "/partId", "bodyValues has no value for this partId");
            }
            return NewPart.text(header, type, value.asText());
        }
        if (blobId.isPresent()) {
            return NewPart.blob(
                    header,
                    type,
                    blobs.apply(blobId.get())
                            .orElseGet(() -> {
                                missing.add(blobId.get());
                                return InputStream::nullInputStream;
                            }));
        }
        return NewPart.multipart(
                header,
                type,
                boundaries.get(),
                parts.stream()
                        .flatMap(it -> part(it, "text/plain", "", depth + 1).stream())
                        .toList());
    }
}
