package io.culver.sieve.base;

import io.culver.mime.HeaderField;
import io.culver.sieve.language.Arguments;
import io.culver.sieve.language.Condition;
import io.culver.sieve.language.FieldIndex;
import io.culver.sieve.language.MailAddress;
import io.culver.sieve.language.Matching;
import io.culver.sieve.language.Run;
import io.culver.sieve.language.Template;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** The tests of addresses. RFC 5228 §5.1, §5.4 */
final class AddressTests {
    /**
     * The standard fields that have no addresses. Any other may have some, as servers add fields of
     * their own for senders and recipients.
     */
    private static final Pattern WITHOUT_ADDRESSES =
            Pattern.compile(
                    "(?i)subject|comments|keywords|received|in-reply-to|references|mime-version"
                            + "|(resent-)?(date|message-id)|content-.*");

    private AddressTests() {}

    /**
     * {@code address [":mime"] [":anychild"] [COMPARATOR] [ADDRESS-PART] [MATCH-TYPE] [INDEX]
     * <header-list: string-list> <key-list: string-list>} RFC 5228 §5.1, RFC 5260 §6, RFC 5703 §4.2
     */
    static Condition address(Arguments in) {
        Matching matching = Matching.parse(in);
        AddressPart part = AddressPart.parse(in);
        FieldIndex index = FieldIndex.parse(in, "index");
        HeaderScope scope = HeaderScope.parse(in);
        List<Template> names = in.texts("a list of header fields");
        List<Template> keys = matching.keys(in, "a list of addresses");
        return run -> {
            List<String> read =
                    names.stream()
                            .map(name -> name.expand(run))
                            .filter(name ->
                                    scope != HeaderScope.MESSAGE
                                            || !WITHOUT_ADDRESSES.matcher(name).matches())
                            .toList();
            return scope.anyMatch(
                    run,
                    header -> matching.matches(run, part.of(inHeader(header, read, index)), keys));
        };
    }

    private static List<MailAddress> inHeader(
            HeaderScope.Header header, List<String> names, FieldIndex index) {
        List<HeaderField> fields =
                names.stream().flatMap(name -> header.all(name).stream()).toList();
        return index.select(fields).stream()
                .flatMap(field -> MailAddress.in(field).stream())
                .toList();
    }

    /**
     * {@code envelope [COMPARATOR] [ADDRESS-PART] [MATCH-TYPE] <envelope-part: string-list>
     * <key-list: string-list>} RFC 5228 §5.4
     */
    static Condition envelope(Arguments in) {
        Matching matching = Matching.parse(in);
        AddressPart part = AddressPart.parse(in);
        List<Template> names = in.texts("\"from\" or \"to\"");
        for (Template name : names) {
            name.constant().ifPresent(text -> checkEnvelopePart(in, text));
        }
        List<Template> keys = matching.keys(in, "a list of addresses");
        return run -> matching.matches(run, part.of(inEnvelope(run, names)), keys);
    }

    private static void checkEnvelopePart(Arguments in, String name) {
        if (!name.equalsIgnoreCase("from") && !name.equalsIgnoreCase("to")) {
            throw in.error("the envelope has no part \"" + name + "\", only \"from\" and \"to\"");
        }
    }

    private static List<MailAddress> inEnvelope(Run run, List<Template> names) {
        var addresses = new ArrayList<MailAddress>();
        for (Template name : names) {
            switch (name.expand(run).toLowerCase(Locale.ROOT)) {
                case "from" -> addresses.add(MailAddress.ofEnvelope(run.delivery().sender()));
                case "to" -> addresses.add(MailAddress.ofEnvelope(run.delivery().recipient()));
                default -> throw run.error("the envelope only has the parts \"from\" and \"to\"");
            }
        }
        return addresses;
    }
}
