package io.culver.standalone.command;

import java.util.LinkedHashMap;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Column;
import picocli.CommandLine.Help.Column.Overflow;
import picocli.CommandLine.Help.TextTable;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.UsageMessageSpec;

/**
 * The help of {@code culver} itself: what Culver is, and its commands by what people want to do.
 */
public final class CommandGroups implements IHelpSectionRenderer {
    /** The first sentence of the README. */
    private static final String SENTENCE =
            "Culver is a distributed IMAP and JMAP mail store for email providers.";

    private static final List<Group> GROUPS =
            List.of(
                    Group.of("Run a server", "demo serve"),
                    Group.of("Manage accounts", "account domain group mailbox"),
                    Group.of("Find mail, and get it back", "timeline message hold"),
                    Group.of("Move mail in and out", "import export"),
                    Group.of("Filter and answer arriving mail", "filter sieve absence"),
                    Group.of(
                            "Control access",
                            "session limit second-factor administrator support encryption"),
                    Group.of("Survive the loss of a disk or site", "backup restore recover site"),
                    Group.of(
                            "Operate a server or cluster",
                            "cluster task search objects recipient certificates dialogue"),
                    Group.of("Connect other programs", "event receiver caller file"));

    private static final int INDENT = 2;
    private static final int NAME_COLUMNS = 17;

    private record Group(String purpose, List<String> commands) {
        static Group of(String purpose, String commands) {
            return new Group(purpose, List.of(commands.split(" ", -1)));
        }
    }

    private CommandGroups() {}

    /** Call it after the subcommands were added: they would inherit this help. */
    public static void describe(CommandLine culver) {
        UsageMessageSpec usage = culver.getCommandSpec().usageMessage();
        var sections = new LinkedHashMap<>(usage.sectionMap());
        sections.put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, new CommandGroups());
        usage.sectionMap(sections)
                .header(SENTENCE, "")
                .commandListHeading("%nCommands:%n")
                .footer("", "'culver COMMAND --help' explains a command.");
    }

    @Override
    public String render(Help help) {
        var text = new StringBuilder();
        for (Group group : GROUPS) {
            text.append(help.createHeading("%n%s%n", group.purpose)).append(table(group, help));
        }
        return text.toString();
    }

    private static TextTable table(Group group, Help help) {
        int width = help.commandSpec().usageMessage().width();
        TextTable table =
                TextTable.forColumns(
                        help.colorScheme(),
                        new Column(NAME_COLUMNS, INDENT, Overflow.SPAN),
                        new Column(width - NAME_COLUMNS, 0, Overflow.WRAP));
        for (String name : group.commands) {
            Help command = help.subcommands().get(name);
            if (command != null) { // the tree may have only the command that was typed
                String summary = command.commandSpec().usageMessage().description()[0];
                table.addRowValues(
                        help.colorScheme().commandText(name), help.colorScheme().text(summary));
            }
        }
        return table;
    }
}
