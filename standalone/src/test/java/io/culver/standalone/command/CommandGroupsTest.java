package io.culver.standalone.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.standalone.Culver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;

/** What {@code culver --help} prints. */
class CommandGroupsTest {
    private static final Pattern LISTED = Pattern.compile("(?m)^  ([a-z][a-z-]*)  ");

    private final CommandLine culver = Culver.commandLine("--help");
    private final String help = culver.getUsageMessage(Ansi.OFF);

    @Test
    void eachCommandIsInOneGroup() {
        assertEquals(
                culver.getSubcommands().keySet().stream().sorted().toList(),
                LISTED.matcher(help).results().map(it -> it.group(1)).sorted().toList(),
                "give each command a group in CommandGroups");
        assertTrue(help.contains("\nRun a server\n  demo "), help);
    }

    @Test
    void beginsWithTheFirstSentenceOfTheReadme() throws IOException {
        List<String> readme = Files.readAllLines(Path.of("../README.md"));
        String paragraph = help.substring(0, help.indexOf("\n\n"));
        assertEquals(readme.get(2), paragraph.replaceAll("\\s+", " "));
    }

    @Test
    void subcommandsKeepTheirOwnHelp() {
        CommandLine account = Objects.requireNonNull(culver.getSubcommands().get("account"));
        String own = account.getUsageMessage(Ansi.OFF);
        assertTrue(own.startsWith("Usage: culver account"), own);
        assertTrue(own.contains("\n  bring-back "), own);
        assertFalse(own.contains("COMMAND --help"), own);
    }
}
