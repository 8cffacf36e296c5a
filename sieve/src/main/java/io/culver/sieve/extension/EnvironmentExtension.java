package io.culver.sieve.extension;

import io.culver.sieve.delivery.Environment;
import io.culver.sieve.language.Arguments;
import io.culver.sieve.language.Condition;
import io.culver.sieve.language.Grammar;
import io.culver.sieve.language.Matching;
import io.culver.sieve.language.Template;
import java.util.List;
import java.util.Optional;

/** {@code environment}: tests of where the script runs. RFC 5183 */
public final class EnvironmentExtension implements Grammar.Extension {
    @Override
    public void extend(Grammar grammar) {
        grammar.capability("environment").test("environment", EnvironmentExtension::parse);
    }

    /** {@code environment [COMPARATOR] [MATCH-TYPE] <name: string> <key-list: string-list>} */
    private static Condition parse(Arguments in) {
        Matching matching = Matching.parse(in);
        Template name = in.text("the name of an item");
        List<Template> keys = matching.keys(in, "a list of texts");
        return run ->
                item(run.delivery().environment(), name.expand(run))
                        .map(it ->
                                it.isEmpty() && matching.isCount()
                                        ? List.<String>of()
                                        : List.of(it))
                        .filter(values -> matching.matches(run, values, keys))
                        .isPresent();
    }

    /** RFC 5183 §4.1 */
    private static Optional<String> item(Environment environment, String name) {
        String host = environment.host();
        return switch (name) {
            case "domain" -> Optional.of(host.substring(host.indexOf('.') + 1));
            case "host" -> Optional.of(host);
            case "location" -> Optional.of("MDA");
            case "name" -> Optional.of("Culver");
            case "phase" -> Optional.of("during");
            case "remote-host" -> Optional.of(""); // no names are looked up
            case "remote-ip" -> Optional.of(environment.remoteIp());
            case "version" -> Optional.of(environment.version());
            default -> Optional.empty();
        };
    }
}
