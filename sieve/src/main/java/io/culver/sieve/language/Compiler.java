package io.culver.sieve.language;

import io.culver.sieve.language.Command.Flow;
import io.culver.sieve.syntax.Argument;
import io.culver.sieve.syntax.Call;
import io.culver.sieve.syntax.Parser;
import io.culver.sieve.syntax.Position;
import io.culver.sieve.syntax.SieveException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Checks the commands of one script. RFC 5228 §2.10 */
public final class Compiler {
    private static final String REQUIRE = "require";

    /** These change how strings are read, so {@code ihave} cannot enable them. RFC 5463 §4 */
    private static final Set<String> ONLY_BY_REQUIRE = Set.of("encoded-character", "variables");

    private final Grammar grammar;
    private final String text;
    private final Set<String> required = new HashSet<>();
    private final TestedCapabilities tested = new TestedCapabilities();

    /** The names of the loops around the current command, from the outermost; empty for none. */
    private final List<Optional<String>> loops = new ArrayList<>();

    private Compiler(Grammar grammar, String text) {
        this.grammar = grammar;
        this.text = text;
    }

    /**
     * Parses and checks a script.
     *
     * @throws SieveException if it has an error
     */
    public static Command compile(Grammar grammar, String text) {
        var compiler = new Compiler(grammar, text);
        List<Call> calls = Parser.parse(text);
        int first = 0;
        while (first < calls.size() && calls.get(first).name().equals(REQUIRE)) {
            compiler.require(calls.get(first++));
        }
        return compiler.block(calls.subList(first, calls.size()));
    }

    Grammar grammar() {
        return grammar;
    }

    String text() {
        return text;
    }

    List<Optional<String>> loops() {
        return loops;
    }

    boolean requires(String capability) {
        return capability.equals(Grammar.NONE)
                || required.contains(capability)
                || tested.mayEnable(capability);
    }

    /** The test {@code ihave} for these capabilities. */
    Condition having(List<String> capabilities) {
        boolean hasAll =
                capabilities.stream()
                        .allMatch(it ->
                                ONLY_BY_REQUIRE.contains(it)
                                        ? required.contains(it)
                                        : grammar.has(it));
        return hasAll
                ? tested.enabling(
                        capabilities.stream()
                                .flatMap(it -> grammar.grantedBy(it).stream())
                                .toList())
                : tested.failing();
    }

    /** {@code require <capabilities: string-list>} RFC 5228 §3.2 */
    private void require(Call call) {
        boolean isList =
                call.arguments().size() == 1
                        && call.arguments().getFirst() instanceof Argument.Strings
                        && call.tests().isEmpty()
                        && call.block().isEmpty();
        if (!isList) {
            throw new SieveException(call.at(), "require takes one list of extensions");
        }
        for (String name : ((Argument.Strings) call.arguments().getFirst()).values()) {
            if (!grammar.has(name)) {
                throw new SieveException(
                        call.at(), "the extension \"" + name + "\" is not supported");
            }
            required.addAll(grammar.grantedBy(name));
        }
    }

    Command block(List<Call> calls) {
        var commands = new ArrayList<Step>();
        for (int i = 0; i < calls.size(); i++) {
            Call call = calls.get(i);
            if (!call.name().equals("if")) {
                commands.add(new Step(call.at(), command(call)));
                continue;
            }
            int end = i + 1;
            while (end < calls.size() && calls.get(end).name().equals("elsif")) {
                end++;
            }
            if (end < calls.size() && calls.get(end).name().equals("else")) {
                end++;
            }
            commands.add(new Step(call.at(), choice(calls.subList(i, end))));
            i = end - 1;
        }
        List<Step> steps = List.copyOf(commands);
        return run -> runAll(steps, run);
    }

    private static Flow runAll(List<Step> steps, Run run) {
        for (Step step : steps) {
            run.begin(step.at());
            Flow flow = step.command().run(run);
            if (flow != Flow.NEXT) {
                return flow;
            }
        }
        return Flow.NEXT;
    }

    /**
     * {@code if <test1: test> <block1: block>}, with its {@code elsif} and {@code else}. RFC 5228
     * §3.1
     */
    private Command choice(List<Call> calls) {
        var branches = new ArrayList<Branch>();
        for (Call call : calls) {
            var in = new Arguments(call, this);
            Condition condition = call.name().equals("else") ? run -> true : in.test();
            branches.add(new Branch(condition, in.block()));
            in.end();
        }
        return run -> {
            for (Branch branch : branches) {
                if (branch.condition().holds(run)) {
                    return branch.block().run(run);
                }
            }
            return Flow.NEXT;
        };
    }

    private Command command(Call call) {
        return switch (call.name()) {
            case REQUIRE ->
                    throw new SieveException(
                            call.at(), "require must come before all other commands");
            case "elsif", "else" ->
                    throw new SieveException(call.at(), call.name() + " must follow an if");
            default -> {
                Function<Run, Command> command =
                        checked(call, "command", grammar.command(call.name()));
                yield run -> command.apply(run).run(run);
            }
        };
    }

    Condition test(Call call) {
        Function<Run, Condition> test = checked(call, "test", grammar.test(call.name()));
        return run -> {
            run.spend(1);
            return test.apply(run).holds(run);
        };
    }

    /** Checks a command or test. The result makes the checks that {@code ihave} defers to a run. */
    private <T> Function<Run, T> checked(Call call, String kind, Optional<Grammar.Entry<T>> found) {
        try {
            return parse(call, kind, found);
        } catch (SieveException error) {
            if (!tested.isAnyMissing()) {
                throw error;
            }
            return _ -> {
                throw error;
            };
        }
    }

    private <T> Function<Run, T> parse(Call call, String kind, Optional<Grammar.Entry<T>> found) {
        Grammar.Entry<T> entry =
                found.orElseThrow(() ->
                        new SieveException(
                                call.at(), "unknown " + kind + " \"" + call.name() + "\""));
        var in = new Arguments(call, this);
        in.check(call.name(), entry.capability());
        T parsed = entry.syntax().parse(in);
        in.end();
        List<TestedCapabilities.Use> uses = in.deferred();
        if (uses.isEmpty()) {
            return _ -> parsed;
        }
        return run -> {
            tested.check(run, uses);
            return parsed;
        };
    }

    /**
     * Checks that the script requires the capability of something that it uses. Returns the use if
     * only a run can check it.
     */
    Optional<TestedCapabilities.Use> check(Position at, String used, String capability) {
        if (!requires(capability)) {
            throw new SieveException(
                    at, used + " needs: require \"" + capability + "\"; at the beginning");
        }
        return tested.mayEnable(capability) && !required.contains(capability)
                ? Optional.of(new TestedCapabilities.Use(at, used, capability))
                : Optional.empty();
    }

    private record Step(Position at, Command command) {}

    private record Branch(Condition condition, Command block) {}
}
