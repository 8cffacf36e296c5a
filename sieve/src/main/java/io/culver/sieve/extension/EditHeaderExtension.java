package io.culver.sieve.extension;

import io.culver.mime.EncodedWords;
import io.culver.mime.HeaderField;
import io.culver.sieve.delivery.Action;
import io.culver.sieve.language.Arguments;
import io.culver.sieve.language.Command;
import io.culver.sieve.language.FieldIndex;
import io.culver.sieve.language.Grammar;
import io.culver.sieve.language.MailHeader;
import io.culver.sieve.language.Matching;
import io.culver.sieve.language.Run;
import io.culver.sieve.language.Template;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.IntStream;

/** {@code editheader}: adds and deletes fields of the header. RFC 5293 */
public final class EditHeaderExtension implements Grammar.Extension {
    /** Mail loops are detected by these, so they are never deleted. RFC 5293 */
    private static final Set<String> PROTECTED =
            Set.of("received", "auto-submitted", Action.Redirect.MARK.toLowerCase(Locale.ROOT));

    @Override
    public void extend(Grammar grammar) {
        grammar.capability("editheader")
                .command("addheader", EditHeaderExtension::add)
                .command("deleteheader", EditHeaderExtension::delete);
    }

    /** {@code addheader [":last"] <field-name: string> <value: string>} RFC 5293 §4 */
    private static Command add(Arguments in) {
        boolean isLast = in.flag("last");
        Template name = name(in);
        Template value = in.text("a value");
        return Command.of(run -> {
            String field = name(run, name);
            run.header().add(run, field, value.expand(run), isLast);
        });
    }

    /**
     * {@code deleteheader [":index" <fieldno: number> [":last"]] [COMPARATOR] [MATCH-TYPE]
     * <field-name: string> [<value-patterns: string-list>]} RFC 5293 §5
     */
    private static Command delete(Arguments in) {
        FieldIndex index = FieldIndex.parse(in, "editheader");
        Matching matching = Matching.parse(in);
        Template name = name(in);
        List<Template> patterns =
                in.count() > 0 ? matching.keys(in, "a list of values") : List.of();
        return Command.of(run -> {
            String field = name(run, name);
            if (!isProtected(field)) {
                delete(run, field, index, matching, patterns);
            }
        });
    }

    private static void delete(
            Run run, String name, FieldIndex index, Matching matching, List<Template> patterns) {
        List<HeaderField> all = run.header().all(run, name);
        var deleted = new HashSet<Integer>();
        List<Integer> numbers = IntStream.range(0, all.size()).boxed().toList();
        for (int number : index.select(numbers)) {
            String value = EncodedWords.decode(all.get(number).value());
            if (patterns.isEmpty() || matching.matches(run, List.of(value), patterns)) {
                deleted.add(number);
            }
        }
        if (!deleted.isEmpty()) {
            run.header().remove(run, name, deleted);
        }
    }

    private static Template name(Arguments in) {
        Template name = in.text("the name of a header field");
        if (name.constant().isPresent() && !MailHeader.isName(name.constant().get())) {
            throw in.error(refusal(name.constant().get()));
        }
        return name;
    }

    private static String name(Run run, Template name) {
        String text = name.expand(run);
        if (!MailHeader.isName(text)) {
            throw run.error(refusal(text));
        }
        return text;
    }

    private static String refusal(String text) {
        return "not the name of a header field: \"" + text + "\"";
    }

    private static boolean isProtected(String name) {
        return PROTECTED.contains(name.toLowerCase(Locale.ROOT));
    }
}
