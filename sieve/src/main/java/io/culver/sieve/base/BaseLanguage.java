package io.culver.sieve.base;

import io.culver.sieve.language.Command;
import io.culver.sieve.language.Command.Flow;
import io.culver.sieve.language.Condition;
import io.culver.sieve.language.Grammar;
import java.util.List;

/** The commands and tests of the base language. RFC 5228 */
public final class BaseLanguage implements Grammar.Extension {
    @Override
    public void extend(Grammar grammar) {
        grammar.command("stop", in -> run -> Flow.STOP)
                .command("keep", StoreCommands::keep)
                .command("discard", in -> Command.of(run -> run.actions().cancelImplicitKeep()))
                .command("redirect", RedirectCommand::parse)
                .test("true", in -> run -> true)
                .test("false", in -> run -> false)
                .test(
                        "not",
                        in -> {
                            Condition test = in.test();
                            return run -> !test.holds(run);
                        })
                .test(
                        "allof",
                        in -> {
                            List<Condition> tests = in.tests();
                            return run -> tests.stream().allMatch(test -> test.holds(run));
                        })
                .test(
                        "anyof",
                        in -> {
                            List<Condition> tests = in.tests();
                            return run -> tests.stream().anyMatch(test -> test.holds(run));
                        })
                .test("address", AddressTests::address)
                .test("exists", HeaderTests::exists)
                .test("header", HeaderTests::header)
                .test("size", HeaderTests::size);
        grammar.capability("fileinto").command("fileinto", StoreCommands::fileInto);
        grammar.capability("envelope").test("envelope", AddressTests::envelope);
        grammar.capability("encoded-character")
                .capability("comparator-i;octet")
                .capability("comparator-i;ascii-casemap")
                .capability("comparator-i;ascii-numeric")
                .capability("comparator-i;unicode-casemap");
        // These only add tags to the commands and tests above.
        grammar.capability("copy").capability("subaddress").capability("relational");
        grammar.capability("index").capability("regex").capability("mime");
    }
}
