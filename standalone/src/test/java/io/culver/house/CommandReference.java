package io.culver.house;

import static java.util.stream.Collectors.joining;

import io.culver.standalone.Culver;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The reference of commands in Markdown, made from their help. */
final class CommandReference {
    private static final int COLUMNS = 110;
    private static final int OPTION_COLUMNS = 34;

    /** Defaults that the environment can change. The pages must be the same on each machine. */
    private static final Map<String, String> VARIABLE_DEFAULTS =
            Map.of(
                    "--data",
                    "$CULVER_DATA or data",
                    "--cassandra",
                    "$CASSANDRA_HOME or /usr/share/cassandra");

    private final CommandLine program =
            Culver.commandLine()
                    .setColorScheme(Help.defaultColorScheme(Help.Ansi.OFF))
                    .setDefaultValueProvider(CommandReference::defaultValue)
                    .setUsageHelpWidth(COLUMNS)
                    .setUsageHelpLongOptionsMaxWidth(OPTION_COLUMNS);

    /** A list of the top-level commands, with links to their pages. */
    String overview() {
        return below(program).stream()
                .map(it -> item(it, "commands/" + file(it)))
                .collect(joining());
    }

    /** A page for each top-level command, by its file name. */
    Map<String, String> pages() {
        Map<String, String> pages = new TreeMap<>();
        for (CommandLine command : below(program)) {
            pages.put(
                    file(command),
                    "<!-- generated from the program's help -->\n\n"
                            + section("#", command)
                            + "\n[All commands](../commands.md)\n");
        }
        return pages;
    }

    private static String section(String level, CommandLine command) {
        var text = new StringBuilder(level + " culver " + name(command) + "\n\n");
        List<CommandLine> subcommands = below(command);
        if (subcommands.isEmpty()) {
            return text + usage(command);
        }
        text.append(Paragraphs.wrap("", String.join(" ", description(command)))).append('\n');
        subcommands.forEach(it -> text.append(item(it, "#culver-" + name(it).replace(' ', '-'))));
        subcommands.forEach(it -> text.append('\n').append(section(level + "#", it)));
        return text.toString();
    }

    private static String usage(CommandLine command) {
        Help help = command.getHelp();
        List<OptionSpec> options =
                command.getCommandSpec().options().stream()
                        .filter(it -> !it.hidden() && !it.usageHelp() && !it.versionHelp())
                        .toList();
        String arguments = help.parameterList() + help.optionListExcludingGroups(options);
        String text =
                String.join(
                        "\n",
                        help.synopsis(0).replace(" [-hV]", ""),
                        help.description(),
                        arguments);
        return text.strip()
                .lines()
                .map(String::stripTrailing)
                .collect(joining("\n", "```text\n", "\n```\n"));
    }

    private static String defaultValue(ArgSpec argument) {
        String name = argument instanceof OptionSpec option ? option.longestName() : "";
        return VARIABLE_DEFAULTS.getOrDefault(name, argument.defaultValue());
    }

    private static String item(CommandLine command, String target) {
        return Paragraphs.wrap(
                "- ",
                "[`%s`](%s): %s".formatted(name(command), target, description(command).getFirst()));
    }

    private static List<CommandLine> below(CommandLine command) {
        return new TreeMap<>(command.getSubcommands())
                .values().stream()
                        .filter(it -> !it.getCommandSpec().usageMessage().hidden())
                        .distinct()
                        .toList();
    }

    private static List<String> description(CommandLine command) {
        return List.of(command.getCommandSpec().usageMessage().description());
    }

    private static String name(CommandLine command) {
        return command.getCommandSpec().qualifiedName().substring("culver ".length());
    }

    private static String file(CommandLine command) {
        return command.getCommandName() + ".md";
    }
}
