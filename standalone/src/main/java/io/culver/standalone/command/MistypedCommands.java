package io.culver.standalone.command;

import static java.util.stream.Collectors.joining;

import java.io.PrintWriter;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.ParameterException;

/** Reports a word that names no command, and suggests the commands that it resembles. */
public final class MistypedCommands implements IParameterExceptionHandler {
    /** More would be a list to search, and the help is a better one. */
    private static final int SUGGESTIONS_MAX = 3;

    /** A word resembles a name if at most one in this many letters is wrong. */
    private static final int LETTERS_PER_TYPO = 3;

    private final IParameterExceptionHandler others;

    /**
     * @param others reports all other mistakes in the arguments
     */
    public MistypedCommands(IParameterExceptionHandler others) {
        this.others = others;
    }

    @Override
    public int handleParseException(ParameterException mistake, String[] arguments)
            throws Exception {
        Optional<CommandLine> parent = withUnknownCommand(mistake.getCommandLine());
        if (parent.isEmpty()) {
            return others.handleParseException(mistake, arguments);
        }
        report(parent.get());
        return parent.get().getCommandSpec().exitCodeOnInvalidInput();
    }

    /**
     * The parser skips an unknown word, so it may fail further down: it takes {@code acount
     * restore} for the command {@code restore}.
     */
    private static Optional<CommandLine> withUnknownCommand(CommandLine failed) {
        Optional<CommandLine> topmost = Optional.empty();
        for (CommandLine it = failed; it != null; it = it.getParent()) {
            List<String> unknown = it.getUnmatchedArguments();
            if (!it.getSubcommands().isEmpty()
                    && !unknown.isEmpty()
                    && !unknown.getFirst().startsWith("-")) {
                topmost = Optional.of(it);
            }
        }
        return topmost;
    }

    private static void report(CommandLine parent) {
        String word = parent.getUnmatchedArguments().getFirst();
        String path = parent.getCommandSpec().qualifiedName();
        List<String> similar = suggestions(parent, word.toLowerCase(Locale.ROOT));
        PrintWriter err = parent.getErr();
        err.printf("culver: '%s %s' is not a command%n", path, word);
        if (!similar.isEmpty()) {
            err.printf(
                    "Did you mean %s?%n",
                    similar.stream()
                            .limit(SUGGESTIONS_MAX)
                            .map(it -> "'" + path + " " + it + "'")
                            .collect(joining(" or ")));
        }
        err.printf("'%s --help' lists the commands.%n", path);
        err.flush();
    }

    /** A word that is a command further down, such as {@code undo}, lacks only its first word. */
    private static List<String> suggestions(CommandLine parent, String word) {
        List<String> near = nearest(parent.getSubcommands().keySet(), word);
        return !near.isEmpty()
                ? near
                : parent.getSubcommands().values().stream()
                        .filter(it -> it.getSubcommands().containsKey(word))
                        .map(it -> it.getCommandName() + " " + word)
                        .toList();
    }

    private static List<String> nearest(Collection<String> names, String word) {
        int tolerated = Math.max(1, word.length() / LETTERS_PER_TYPO);
        int fewest = names.stream().mapToInt(it -> typos(word, it)).min().orElse(0);
        return names.stream()
                .filter(it -> fewest <= tolerated && typos(word, it) == fewest)
                .toList();
    }

    /** An abbreviation counts as one typo. */
    private static int typos(String word, String name) {
        int edits = edits(word, name);
        return word.length() > 1 && name.startsWith(word) ? Math.min(1, edits) : edits;
    }

    /** The letters to add, drop, replace or swap with their neighbour (Damerau-Levenshtein). */
    private static int edits(String from, String to) {
        int[][] edits = new int[from.length() + 1][to.length() + 1];
        for (int i = 0; i <= from.length(); i++) {
            for (int j = 0; j <= to.length(); j++) {
                if (i == 0 || j == 0) {
                    edits[i][j] = i + j;
                    continue;
                }
                int replaced =
                        edits[i - 1][j - 1] + (from.charAt(i - 1) == to.charAt(j - 1) ? 0 : 1);
                edits[i][j] = Math.min(replaced, 1 + Math.min(edits[i - 1][j], edits[i][j - 1]));
                boolean isSwapped =
                        i > 1
                                && j > 1
                                && from.charAt(i - 1) == to.charAt(j - 2)
                                && from.charAt(i - 2) == to.charAt(j - 1);
                if (isSwapped) {
                    edits[i][j] = Math.min(edits[i][j], edits[i - 2][j - 2] + 1);
                }
            }
        }
        return edits[from.length()][to.length()];
    }
}
