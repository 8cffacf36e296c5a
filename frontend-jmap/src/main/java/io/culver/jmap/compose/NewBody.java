package io.culver.jmap.compose;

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
import tools.jackson.databind.JsonNode;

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
        // Deviates from RFC 8621 §4.1.4: Twake Mail adds two fields, which are passed over.
        value.allow(
                "value isEncodingProblem isTruncated"
                        + " header:Accept-Language:asText header:Content-Language:asText");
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
                                    .asString("inline")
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
                    addNameAndDisposition(part, header, type, disposition);
                    return content(part, header, type, depth);
                });
    }

    /**
     * Writes the file name into both the type and the disposition, as mail programs differ in which
     * they read.
     *
     * @param fallback the disposition of a part that names none; empty for no such field
     */
    private static void addNameAndDisposition(
            Given part, NewHeader header, ContentType type, String fallback) {
        var parameters = new ParameterList();
        Optional<String> name = part.find("name").map(NewHeader::oneLine);
        if (name.isPresent()) {
            parameters.set("filename", name.get(), "utf-8");
            type.getParameterList().set("name", name.get(), "utf-8");
        }
        Optional<String> disposition =
                part.find("disposition").map(given -> NewHeader.matching(given, TOKEN, "a word"));
        if (disposition.isPresent()
                || (!fallback.isEmpty() && !header.has("content-disposition"))) {
            var field = new ContentDisposition(disposition.orElse(fallback), parameters);
            header.add("Content-Disposition", ContinuedParameters.in(field.toString()));
        }
    }

    private NewHeader header(Given part) {
        var header = new NewHeader();
        for (Given property : part.properties().toList()) {
            if (!property.json().isNull()) {
                String path = part.name() + "/" + property.name();
                wrong.check(path, () -> addField(header, part, property));
            }
        }
        return header;
    }

    /** Adds the header field that a property of a part stands for, if there is one. */
    private void addField(NewHeader header, Given part, Given property) {
        switch (property.name()) {
            case "partId", "blobId", "subParts", "type", "name", "disposition" -> {} // read later
            case "size", "charset" -> {
                if (partId(part).isPresent()) {
                    throw property.invalid("left out beside partId");
                }
            }
            case "cid" -> header.add("Content-ID", NewHeader.bracketed(property));
            case "location" ->
                    header.add(
                            "Content-Location", NewHeader.matching(property, "[!-~]++", "a URI"));
            case "language" -> {
                if (!property.list().isEmpty()) {
                    header.add("Content-Language", languages(property));
                }
            }
            default -> {
                HeaderName name = HeaderName.parse(property.name());
                if (name.field().equalsIgnoreCase("Content-Transfer-Encoding")) {
                    throw property.invalid("left out"); // NewPart chooses the encoding
                }
                header.add(name, property);
            }
        }
    }

    private static String languages(Given tags) {
        return NewHeader.joined(
                tags, ", ", tag -> NewHeader.matching(tag, TOKEN, "a language tag"));
    }

    private ContentType type(Given part, NewHeader header, String textType) {
        String text =
                part.find("type")
                        .map(given -> NewHeader.matching(given, "[ -~]{1,998}", "a media type"))
                        .or(() -> header.take("content-type"))
                        .orElse(defaultType(part, textType));
        try {
            var type = new ContentType(text);
            if (type.getParameterList() == null) {
                type.setParameterList(new ParameterList());
            }
            part.find("charset")
                    .map(given -> NewHeader.matching(given, TOKEN, "the name of a charset"))
                    .ifPresent(charset -> type.setParameter("charset", charset));
            return type;
        } catch (ParseException _) {
            throw part.get("type").invalid("a media type");
        }
    }

    private String defaultType(Given part, String textType) {
        if (!part.json().path("subParts").isEmpty()) {
            return "multipart/mixed";
        }
        boolean isText = partId(part).isPresent() || part.name().matches("(text|html)Body/0");
        return isText ? textType : "application/octet-stream";
    }

    private NewPart content(Given part, NewHeader header, ContentType type, int depth) {
        List<Given> parts =
                part.find("subParts")
                        .map(it -> numbered(part.name() + "/subParts", it))
                        .orElse(List.of());
        Optional<String> partId = partId(part).map(Given::text);
        Optional<String> blobId = part.find("blobId").map(Given::text);
        if (type.match("multipart/*")
                ? parts.isEmpty() || partId.isPresent() || blobId.isPresent()
                : !parts.isEmpty() || partId.isPresent() == blobId.isPresent()) {
            throw part.invalid("a multipart with subParts, or have either partId or blobId");
        }
        if (partId.isPresent()) {
            JsonNode value = email.json().path("bodyValues").path(partId.get()).path("value");
            if (!value.isString()) {
                wrong.add(part.name() + "/partId", "bodyValues has no value for this partId");
            }
            return NewPart.text(header, type, value.asString(""));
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

    /**
     * Deviates from RFC 8621 §4.6: programs forward an attachment as Email/get gave it, with the id
     * that it had there.
     */
    private Optional<Given> partId(Given part) {
        return part.find("partId")
                .filter(it ->
                        part.find("blobId").isEmpty()
                                || email.json().path("bodyValues").has(it.text()));
    }
}
