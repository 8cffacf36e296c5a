package io.culver.sieve.extension;

import io.culver.mime.EncodedWords;
import io.culver.mime.HeaderField;
import io.culver.sieve.delivery.Outcome.SeenId;
import io.culver.sieve.language.Arguments;
import io.culver.sieve.language.Condition;
import io.culver.sieve.language.Grammar;
import io.culver.sieve.language.Run;
import io.culver.sieve.language.Template;
import java.time.Duration;
import java.util.Optional;

/** {@code duplicate}: whether a message with the same id arrived before. RFC 7352 */
public final class DuplicateExtension implements Grammar.Extension {
    private static final Duration DEFAULT = Duration.ofDays(7);

    /** Longer times are shortened to this. RFC 7352 */
    private static final Duration MAX = Duration.ofDays(90);

    @Override
    public void extend(Grammar grammar) {
        grammar.capability("duplicate").test("duplicate", DuplicateExtension::parse);
    }

    /**
     * {@code duplicate [":handle" <handle: string>] [":header" <header-name: string> / ":uniqueid"
     * <value: string>] [":seconds" <timeout: number>] [":last"]} RFC 7352 §3
     */
    private static Condition parse(Arguments in) {
        Optional<Template> handle = in.text("handle", "duplicate");
        Optional<Template> header = in.text("header", "duplicate");
        Optional<Template> id = in.text("uniqueid", "duplicate");
        if (header.isPresent() && id.isPresent()) {
            throw in.error("duplicate has only one of :header and :uniqueid");
        }
        Duration lifetime =
                in.number("seconds", "duplicate")
                        .map(seconds -> Durations.ofSeconds(seconds, MAX))
                        .orElse(DEFAULT);
        boolean isExtended = in.flag("last");
        return run -> {
            Optional<String> value =
                    id.map(text -> text.expand(run))
                            .or(() -> value(run, header.map(name -> name.expand(run))));
            if (value.isEmpty() || lifetime.isZero()) { // RFC 7352 §3.3
                return false;
            }
            String name = handle.map(text -> text.expand(run)).orElse("");
            String key = ShortId.of("duplicate", name, value.get());
            boolean isSeen = run.account().hasSeen(key);
            if (!isSeen || isExtended) {
                run.remember(new SeenId(key, lifetime));
            }
            return isSeen;
        };
    }

    private static Optional<String> value(Run run, Optional<String> header) {
        return run.header().all(run, header.orElse("Message-ID")).stream()
                .map(HeaderField::value)
                .map(EncodedWords::decode)
                .filter(text -> !text.isEmpty())
                .findFirst();
    }
}
