package io.culver.sieve.extension;

import io.culver.sieve.language.Arguments;
import io.culver.sieve.language.Command;
import io.culver.sieve.language.Condition;
import io.culver.sieve.language.Grammar;
import io.culver.sieve.language.Template;

/** {@code ihave} and {@code error}: scripts that use an extension only if it exists. RFC 5463 */
public final class IhaveExtension implements Grammar.Extension {
    @Override
    public void extend(Grammar grammar) {
        grammar.capability("ihave")
                .test("ihave", IhaveExtension::ihave)
                .command("error", IhaveExtension::error);
    }

    /** {@code ihave <capabilities: string-list>} RFC 5463 §4 */
    private static Condition ihave(Arguments in) {
        return in.having(
                in.texts("a list of extensions").stream()
                        .map(it -> in.constant(it, "the name of an extension"))
                        .toList());
    }

    /** {@code error <message: string>} RFC 5463 §5 */
    private static Command error(Arguments in) {
        Template message = in.text("a message");
        return run -> {
            throw run.error(message.expand(run));
        };
    }
}
