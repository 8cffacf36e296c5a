package io.culver.sieve.language;

import io.culver.sieve.syntax.Argument;
import io.culver.sieve.syntax.Call;
import io.culver.sieve.syntax.Position;
import io.culver.sieve.syntax.SieveException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The arguments of one command or test. Take the tags first, in any order, then the positional
 * arguments in their order. RFC 5228 §2.6
 */
public final class Arguments {
    /** What a pass of a loop pays for each command or test, and for each character of a string. */
    private static final int STEPS_OF_CALL = 100;

    private static final int STEPS_OF_CHAR = 4;

    private final Call call;
    private final Compiler compiler;

    /** The arguments that have not been taken yet, in the order of the script. */
    private final List<Argument> left;

    private final List<TestedCapabilities.Use> deferred = new ArrayList<>();

    /** Where the last of the taken tags is. */
    private Position lastTag = Position.START;

    private boolean isTestTaken;
    private boolean isBlockTaken;

    Arguments(Call call, Compiler compiler) {
        this.call = call;
        this.compiler = compiler;
        this.left = new ArrayList<>(call.arguments());
    }

    public Grammar grammar() {
        return compiler.grammar();
    }

    /** The text of the whole script. */
    public String script() {
        return compiler.text();
    }

    public boolean requires(String capability) {
        return compiler.requires(capability);
    }

    /** An error in this command. */
    public SieveException error(String text) {
        return new SieveException(call.at(), text);
    }

    /** Checks that the script requires the capability of something that it uses. */
    public void check(String used, String capability) {
        compiler.check(call.at(), used, capability).ifPresent(deferred::add);
    }

    /** The uses of capabilities that only {@code ihave} enables. */
    List<TestedCapabilities.Use> deferred() {
        return List.copyOf(deferred);
    }

    /** A test that enables these capabilities if all of them exist. RFC 5463 §4 */
    public Condition having(List<String> capabilities) {
        return compiler.having(capabilities);
    }

    // Tags

    /** Takes a tag without a value. */
    public boolean flag(String tag) {
        return flag(tag, Grammar.NONE);
    }

    /** Takes a tag without a value, which belongs to an extension. */
    public boolean flag(String tag, String capability) {
        int at = find(tag, capability);
        if (at >= 0) {
            left.remove(at);
        }
        return at >= 0;
    }

    /** Takes a tag with a string. */
    public Optional<Template> text(String tag, String capability) {
        return texts(tag, capability).map(texts -> single(texts, ":" + tag));
    }

    /** Takes a tag with a string that has no variables. */
    public Optional<String> constant(String tag, String capability) {
        return text(tag, capability).map(text -> constant(text, ":" + tag));
    }

    /** Takes a tag with a string list. */
    public Optional<List<Template>> texts(String tag, String capability) {
        return value(tag, capability, Argument.Strings.class, "a string").map(this::templates);
    }

    /** Takes a tag with a number. */
    public Optional<Long> number(String tag, String capability) {
        return value(tag, capability, Argument.Numeral.class, "a number")
                .map(Argument.Numeral::value);
    }

    private <T extends Argument> Optional<T> value(
            String tag, String capability, Class<T> type, String what) {
        int at = find(tag, capability);
        if (at < 0) {
            return Optional.empty();
        }
        left.remove(at);
        if (at == left.size() || !type.isInstance(left.get(at))) {
            throw error(":" + tag + " must be followed by " + what);
        }
        return Optional.of(type.cast(left.remove(at)));
    }

    private int find(String tag, String capability) {
        int found = -1;
        for (int i = 0; i < left.size(); i++) {
            if (left.get(i) instanceof Argument.Tag(var at, String name) && name.equals(tag)) {
                compiler.check(at, ":" + tag, capability).ifPresent(deferred::add);
                if (found >= 0) {
                    throw new SieveException(at, ":" + tag + " is repeated");
                }
                found = i;
                lastTag = at.compareTo(lastTag) > 0 ? at : lastTag;
            }
        }
        return found;
    }

    // Positional arguments

    /** How many arguments are left; only positional ones, once all tags are taken. */
    public int count() {
        return left.size();
    }

    /**
     * Takes a string.
     *
     * @param what names it in the error message if it is missing
     */
    public Template text(String what) {
        return single(texts(what), what);
    }

    /** Takes a string list, or a string as a list of one. */
    public List<Template> texts(String what) {
        return templates(next(Argument.Strings.class, what));
    }

    public long number(String what) {
        return next(Argument.Numeral.class, what).value();
    }

    private <T extends Argument> T next(Class<T> type, String what) {
        if (!left.isEmpty() && left.getFirst() instanceof Argument.Tag tag) {
            throw unexpected(tag);
        }
        if (left.isEmpty() || !type.isInstance(left.getFirst())) {
            throw error(call.name() + " needs " + what);
        }
        if (left.getFirst().at().compareTo(lastTag) < 0) {
            throw new SieveException(lastTag, "tags must come before the other arguments");
        }
        return type.cast(left.removeFirst());
    }

    private SieveException unexpected(Argument.Tag tag) {
        return new SieveException(
                tag.at(), call.name() + " does not take :" + tag.name() + " here");
    }

    private List<Template> templates(Argument.Strings strings) {
        return strings.values().stream()
                .map(text -> Template.of(text, strings.at(), compiler))
                .toList();
    }

    private Template single(List<Template> texts, String what) {
        if (texts.size() != 1) {
            throw error(what + " must be one string, not a list");
        }
        return texts.getFirst();
    }

    /** The text of a string that must not have variables. */
    public String constant(Template text, String what) {
        return text.constant().orElseThrow(() -> error(what + " must not have variables"));
    }

    // Tests and blocks

    /** Takes the only test. */
    public Condition test() {
        List<Condition> tests = tests();
        if (tests.size() != 1) {
            throw error(call.name() + " takes one test, or several in allof or anyof");
        }
        return tests.getFirst();
    }

    /** Takes all tests, of which there is at least one. */
    public List<Condition> tests() {
        isTestTaken = true;
        if (call.tests().isEmpty()) {
            throw error(call.name() + " needs a test");
        }
        return call.tests().stream().map(compiler::test).toList();
    }

    Command block() {
        isBlockTaken = true;
        return compiler.block(
                call.block().orElseThrow(() -> error(call.name() + " needs a block in braces")));
    }

    /**
     * Takes the block of a loop. Commands and constant strings cost few steps, since a script has a
     * limited number of them. In a loop they have not, so each pass pays for the length of the
     * block.
     */
    public Command loop(Optional<String> name) {
        compiler.loops().add(name);
        Command block;
        try {
            block = block();
        } finally {
            compiler.loops().removeLast();
        }
        long steps = steps(call);
        return run -> {
            run.spend(steps);
            return block.run(run);
        };
    }

    private static long steps(Call call) {
        long steps = STEPS_OF_CALL;
        for (Argument argument : call.arguments()) {
            if (argument instanceof Argument.Strings strings) {
                steps +=
                        strings.values().stream()
                                .mapToLong(it -> STEPS_OF_CHAR * (it.length() + 4L))
                                .sum();
            }
        }
        return steps
                + Stream.concat(call.tests().stream(), call.block().orElse(List.of()).stream())
                        .mapToLong(Arguments::steps)
                        .sum();
    }

    /** The names of the loops around this command, from the outermost; empty for one without. */
    public List<Optional<String>> loops() {
        return List.copyOf(compiler.loops());
    }

    /** Checks that nothing is left. */
    void end() {
        for (Argument argument : left) {
            if (argument instanceof Argument.Tag tag) {
                throw unexpected(tag);
            }
            throw new SieveException(
                    argument.at(), call.name() + " does not take this many arguments");
        }
        if (!isTestTaken && !call.tests().isEmpty()) {
            throw error(call.name() + " does not take a test");
        }
        if (!isBlockTaken && call.block().isPresent()) {
            throw error(call.name() + " does not take a block");
        }
    }
}
