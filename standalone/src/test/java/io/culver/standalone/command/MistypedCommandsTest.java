package io.culver.standalone.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.standalone.Commands;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The errors for words that name no command. */
class MistypedCommandsTest {
    private static final int USAGE = 2;

    @ParameterizedTest
    @CsvSource({
        "acount list, acount, account",
        "Serve, Serve, serve",
        "dmeo, dmeo, demo",
        "cert, cert, certificates",
        "acount restore ada --at 12:00, acount, account",
        "account lst, account lst, account list",
        "account --data=x lst, account lst, account list",
        "account app-password lsit ada, account app-password lsit, account app-password list",
        "task lst, task lst, task list",
        "bring-back ada, bring-back, account bring-back"
    })
    void suggestsTheCommandThatAWordResembles(String line, String typed, String meant) {
        assertEquals(
                List.of(
                        "culver: 'culver " + typed + "' is not a command",
                        "Did you mean 'culver " + meant + "'?"),
                error(line).subList(0, 2));
    }

    @Test
    void suggestsEachCommandThatIsAsNear() {
        assertEquals(
                "Did you mean 'culver account undo' or 'culver timeline undo'?",
                error("undo").get(1));
    }

    @Test
    void pointsToTheHelpIfNothingIsSimilar() {
        assertEquals(
                List.of(
                        "culver: 'culver timeline frobnicate' is not a command",
                        "'culver timeline --help' lists the commands."),
                error("timeline frobnicate"));
    }

    @ParameterizedTest
    @CsvSource({
        "--frobnicate, Unknown option",
        "account, Missing required subcommand",
        "timeline show, Missing required parameter",
        "timeline show ada bob, Unmatched argument"
    })
    void takesNoOtherMistakeForACommand(String line, String beginning) {
        String first = error(line).getFirst();
        assertTrue(first.startsWith(beginning), first);
    }

    private static List<String> error(String line) {
        return Commands.output(USAGE, line.split(" ", -1)).strip().lines().toList();
    }
}
