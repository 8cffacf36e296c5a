package io.culver.house;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.standalone.Culver;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Each command of {@code ./culver} in the documents exists, with its options. */
class DocumentedCommandsTest {
    private static final Pattern COMMAND = Pattern.compile("\\./culver((?: +[^\\s`#|&]+)+)");

    private final CommandLine program = Culver.commandLine();
    private final SourceTree tree = SourceTree.here();

    @Test
    void documentedCommandsExist() {
        List<String> unknown = new ArrayList<>();
        int commands = 0;
        for (Path file : tree.markdownFiles()) {
            var command = COMMAND.matcher(String.join("\n", SourceTree.lines(file)));
            while (command.find()) {
                commands++;
                if (!isKnown(List.of(command.group(1).strip().split(" +", -1)))) {
                    unknown.add(tree.name(file) + ": " + command.group());
                }
            }
        }
        assertEquals(List.of(), unknown);
        assertTrue(commands > 20, "found only " + commands);
    }

    @Test
    void detectsUnknownCommandsAndOptions() {
        assertTrue(isKnown(List.of("account", "quota", "ada", "--storage", "20G")));
        assertFalse(isKnown(List.of("acount", "add", "ada")));
        assertFalse(isKnown(List.of("account", "quota", "ada", "--store", "20G")));
    }

    private boolean isKnown(List<String> words) {
        CommandLine command = program;
        for (String word : words) {
            CommandLine next = command.getSubcommands().get(word);
            if (next == null) {
                break;
            }
            command = next;
        }
        CommandLine found = command;
        return (found.getParent() != null || words.getFirst().startsWith("-"))
                && words.stream()
                        .filter(word -> word.startsWith("--"))
                        .allMatch(option -> found.getCommandSpec().findOption(option) != null);
    }
}
