package io.culver.sieve.base;

import io.culver.mime.EncodedWords;
import io.culver.mime.HeaderField;
import io.culver.mime.MimeValue;
import io.culver.sieve.language.Arguments;
import io.culver.sieve.language.Run;
import io.culver.sieve.language.Template;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;

/** What {@code header} compares of a field. RFC 5703 §4.1 */
@FunctionalInterface
interface MimeOption {
    /** Steps for comparing the name of a parameter. */
    int STEPS_EACH = 4;

    Stream<String> values(Run run, HeaderField field);

    /**
     * Takes {@code [":type" / ":subtype" / ":contenttype" / ":param" <param-list: string-list>]}.
     */
    static MimeOption parse(Arguments in, HeaderScope scope) {
        var given = new ArrayList<MimeOption>();
        if (in.flag("type", "mime")) {
            given.add(ofType(MimeValue::type, MimeValue::type));
        }
        if (in.flag("subtype", "mime")) {
            given.add(ofType(MimeValue::subtype, _ -> ""));
        }
        if (in.flag("contenttype", "mime")) {
            given.add(ofType(it -> it.type() + "/" + it.subtype(), MimeValue::type));
        }
        in.texts("param", "mime").ifPresent(names -> given.add(ofParameters(names)));
        if (given.isEmpty()) {
            return (_, field) -> Stream.of(EncodedWords.decode(field.value()));
        }
        if (scope == HeaderScope.MESSAGE) {
            throw in.error(":type, :subtype, :contenttype and :param need :mime");
        }
        if (given.size() > 1) {
            throw in.error("header has only one of :type, :subtype, :contenttype and :param");
        }
        return given.getFirst();
    }

    /** A field that cannot be parsed has no value, so that {@code :count} leaves it out. */
    private static MimeOption ofType(
            Function<MimeValue, String> ofContentType, Function<MimeValue, String> ofDisposition) {
        return (_, field) -> {
            Stream<MimeValue> parsed =
                    Stream.of(MimeValue.parse(field.value())).filter(it -> !it.type().isEmpty());
            return switch (field.name().toLowerCase(Locale.ROOT)) {
                case "content-type" ->
                        parsed.filter(it -> !it.subtype().isEmpty()).map(ofContentType);
                case "content-disposition" -> parsed.map(ofDisposition);
                default -> Stream.of("");
            };
        };
    }

    private static MimeOption ofParameters(List<Template> names) {
        return (run, field) -> {
            MimeValue value = MimeValue.parse(field.value());
            return names.stream()
                    .map(name -> name.expand(run))
                    .flatMap(name -> {
                        run.spend(name.length() + STEPS_EACH * (1L + value.parameters().size()));
                        List<String> found = value.parameter(name);
                        found.forEach(it -> run.spend((long) STEPS_EACH * it.length()));
                        return found.stream();
                    });
        };
    }
}
