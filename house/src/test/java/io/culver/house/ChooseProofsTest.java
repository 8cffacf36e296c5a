package io.culver.house;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The script {@code .ci/choose}, with the project's groups, in a repository of its own. */
@Tag("slow")
class ChooseProofsTest {
    private static final String NODE = "mailbox-node/src/main/java/io/culver/node/";
    private static final String ALWAYS = "run always: in each run";
    private static final String TURN = "run clients: its turn";
    private static final String COMMIT =
            "git add -A && git -c user.name=t -c user.email=t@example.org commit -qm change";

    @TempDir private Path checkout;

    @BeforeEach
    void checkOut() throws IOException, InterruptedException {
        write(".ci/group", "clients");
        for (String name : List.of(".ci/choose", ".ci/groups")) {
            Path original = SourceTree.here().root().resolve(name);
            Files.copy(original, checkout.resolve(name), StandardCopyOption.COPY_ATTRIBUTES);
        }
        shell(0, "git init -q && " + COMMIT);
    }

    @Test
    void withoutAChangeOnlyTheTurnCounts() throws IOException, InterruptedException {
        assertLinesMatch(List.of(ALWAYS, "note Files .*: 0", TURN), shell(0, ".ci/choose"));
    }

    @Test
    void aChangeOfTheStandbyRunsItsProofsUntilTheNextTurn() throws Exception {
        write(NODE + "site/standby/AccountTurn.java", "");
        shell(0, COMMIT);
        write("README.md", "");
        shell(0, COMMIT);
        assertLinesMatch(
                List.of(
                        ALWAYS,
                        "note Files .*: 2",
                        "run standby: changed files: 1",
                        "skip sites: changed files: 1",
                        "skip clients: its turn"),
                shell(0, ".ci/choose"));

        write(".ci/group", "large");
        shell(0, COMMIT);
        assertLinesMatch(
                List.of(ALWAYS, "note Files .*: 0", "run large: its turn"), shell(0, ".ci/choose"));
        assertEquals(
                "run standby: changed files: 1",
                shell(0, "CULVER_CI_BASE=HEAD~3 .ci/choose").get(2));
    }

    @Test
    void namesTheGroupsThatDoNotFit() throws IOException, InterruptedException {
        write(NODE + "site/One.java", "");
        write(NODE + "backup/One.java", "");
        write(NODE + "backup/Two.java", "");
        write("standalone/src/test/clients/run", "");
        write("faults/src/test/java/NewIT.java", "@Proof(group = ProofGroup.HTTP, minutes = 1)");

        assertLinesMatch(
                List.of(
                        ALWAYS,
                        "note Files .*: 5",
                        "run backups: changed files: 2",
                        "skip oldbackups: changed files: 2",
                        "skip standby: changed files: 1",
                        "skip sites: changed files: 1",
                        "skip http: changed files: 1",
                        "skip clients: changed files: 1"),
                shell(0, ".ci/choose"));
    }

    @Test
    void saysThatTheHistoryIsMissing() throws IOException, InterruptedException {
        assertEquals(
                List.of(ALWAYS, "note Without Git's whole history, no change chooses proofs", TURN),
                shell(0, "git clone -q --depth=1 \"file://$PWD\" shallow && shallow/.ci/choose"));
    }

    @Test
    void refusesAnUnknownGroupOrCommit() throws IOException, InterruptedException {
        assertEquals(
                "CULVER_CI_BASE: abc123 is no commit of this repository",
                shell(2, "CULVER_CI_BASE=abc123 .ci/choose").getLast());
        write(".ci/group", "client");
        assertEquals(
                List.of(".ci/group: client is not a group of .ci/groups"), shell(2, ".ci/choose"));
    }

    private void write(String name, String line) throws IOException {
        Path file = checkout.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, line + "\n");
    }

    private List<String> shell(int status, String script) throws IOException, InterruptedException {
        var shell = new ProcessBuilder("sh", "-c", script);
        shell.environment().remove("CULVER_CI_BASE");
        Process process = shell.directory(checkout.toFile()).redirectErrorStream(true).start();
        List<String> lines = process.inputReader().lines().toList();
        assertEquals(status, process.waitFor(), lines::toString);
        return lines;
    }
}
