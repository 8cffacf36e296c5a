package io.culver.sieve;

import io.culver.sieve.base.BaseLanguage;
import io.culver.sieve.extension.BodyExtension;
import io.culver.sieve.extension.DateExtension;
import io.culver.sieve.extension.DuplicateExtension;
import io.culver.sieve.extension.EditHeaderExtension;
import io.culver.sieve.extension.EnvironmentExtension;
import io.culver.sieve.extension.IhaveExtension;
import io.culver.sieve.extension.ImapFlagsExtension;
import io.culver.sieve.extension.IncludeExtension;
import io.culver.sieve.extension.MailboxExtension;
import io.culver.sieve.extension.MimeExtension;
import io.culver.sieve.extension.NotifyExtension;
import io.culver.sieve.extension.RejectExtension;
import io.culver.sieve.extension.SpamTestExtension;
import io.culver.sieve.extension.VacationExtension;
import io.culver.sieve.extension.VariablesExtension;
import io.culver.sieve.language.Command;
import io.culver.sieve.language.Compiler;
import io.culver.sieve.language.Grammar;
import io.culver.sieve.language.Sequence;
import io.culver.sieve.syntax.SieveException;
import java.util.List;
import java.util.Set;

/**
 * A script that was parsed and checked. Immutable, so threads may run it at the same time. RFC 5228
 */
public final class SieveScript {
    private static final Grammar GRAMMAR =
            Grammar.of(
                    List.of(
                            new BaseLanguage(),
                            new BodyExtension(),
                            new DateExtension(),
                            new DuplicateExtension(),
                            new EditHeaderExtension(),
                            new EnvironmentExtension(),
                            new IhaveExtension(),
                            new ImapFlagsExtension(),
                            new IncludeExtension(),
                            new MailboxExtension(),
                            new MimeExtension(),
                            new NotifyExtension(),
                            new RejectExtension(),
                            new SpamTestExtension(),
                            new VacationExtension(),
                            new VariablesExtension()));

    private final Command commands;

    private SieveScript(Command commands) {
        this.commands = commands;
    }

    /**
     * Parses and checks a script.
     *
     * @throws SieveException if it has an error
     */
    public static SieveScript parse(String text) {
        return new SieveScript(Compiler.compile(GRAMMAR, text));
    }

    /** The extensions that scripts may require, sorted. */
    public static Set<String> extensions() {
        return GRAMMAR.capabilities();
    }

    /** Runs the script, after those of a sequence that have run already. */
    void runIn(Sequence sequence, boolean isGlobal) {
        sequence.run(commands, isGlobal);
    }
}
