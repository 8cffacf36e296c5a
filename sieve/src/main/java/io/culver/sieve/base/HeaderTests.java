package io.culver.sieve.base;

import io.culver.mime.HeaderField;
import io.culver.sieve.language.Arguments;
import io.culver.sieve.language.Condition;
import io.culver.sieve.language.FieldIndex;
import io.culver.sieve.language.Matching;
import io.culver.sieve.language.Template;
import java.util.List;

/** The tests of header fields and of the message's size. RFC 5228 §5 */
final class HeaderTests {
    private HeaderTests() {}

    /**
     * {@code header [":mime"] [":anychild"] [MIMEOPTS] [COMPARATOR] [MATCH-TYPE] [INDEX]
     * <header-names: string-list> <key-list: string-list>} RFC 5228 §5.7, RFC 5260 §6, RFC 5703
     * §4.1
     */
    static Condition header(Arguments in) {
        Matching matching = Matching.parse(in);
        FieldIndex index = FieldIndex.parse(in, "index");
        HeaderScope scope = HeaderScope.parse(in);
        MimeOption option = MimeOption.parse(in, scope);
        List<Template> names = in.texts("a list of header fields");
        List<Template> keys = matching.keys(in, "a list of texts");
        return run ->
                scope.anyMatch(
                        run,
                        header -> {
                            List<HeaderField> fields =
                                    names.stream()
                                            .flatMap(name -> header.all(name.expand(run)).stream())
                                            .toList();
                            List<String> values =
                                    index.select(fields).stream()
                                            .flatMap(field -> option.values(run, field))
                                            .toList();
                            return matching.matches(run, values, keys);
                        });
    }

    /**
     * {@code exists [":mime"] [":anychild"] <header-names: string-list>}: whether a header has all
     * these fields. RFC 5228 §5.5, RFC 5703 §4.3
     */
    static Condition exists(Arguments in) {
        HeaderScope scope = HeaderScope.parse(in);
        List<Template> names = in.texts("a list of header fields");
        return run ->
                scope.anyMatch(
                        run,
                        header ->
                                names.stream()
                                        .noneMatch(name -> header.all(name.expand(run)).isEmpty()));
    }

    /** {@code size <":over" / ":under"> <limit: number>} RFC 5228 §5.9 */
    static Condition size(Arguments in) {
        boolean isOver = in.flag("over");
        boolean isUnder = in.flag("under");
        if (isOver == isUnder) {
            throw in.error("size needs either :over or :under");
        }
        long limit = in.number("a number of octets");
        return run -> {
            long size = run.delivery().message().size().octets();
            return isOver ? size > limit : size < limit;
        };
    }
}
