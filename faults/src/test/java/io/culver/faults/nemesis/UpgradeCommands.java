package io.culver.faults.nemesis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.standalone.Culver;
import io.culver.standalone.whole.CulverProcess;
import io.culver.testkit.EarlierVersion;
import io.culver.testkit.Eventually;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;

/** The command lines of both versions, at a new mailbox node. */
record UpgradeCommands(EarlierVersion version, ClusterProcess newNode, Path folder) {
    /** Commands with the release that each needs. */
    private static final String NEEDS =
            """
            0.5 account add bob --password=secret
            0.5 account add eve --none
            0.5 account quota bob --storage=1G
            0.5 account retention bob
            0.5 account expiry bob
            0.5 account alias bob robert
            0.5 account app-password add bob phone
            0.5 account password bob --hash={SHA}qUqP5cyxm6YcTAhz05Hph5gvu9M=
            0.5 account retention bob 3d
            0.5 account resync bob
            0.5 mailbox share bob INBOX --with=eve --rights=lr
            0.5 sieve put bob main SCRIPT
            0.5 account disable eve
            0.5 account rename eve eva
            0.5 account app-password add bob printer --send-only
            0.5 account password bob --hash={PLAIN-MD5}098f6bcd4621d373cade4e832627b4f6
            0.5 account password bob --hash={SHA}a94a8fe5ccb19ba61c4c0873d391e987982fbbd3
            0.5 account expiry bob --trash=30d
            0.5 account names bob --separator=.
            0.5 domain add example.org
            0.5 receiver add panel
            0.5 administrator add monitor --read-only
            0.5 hold add order-17 bob
            0.6 account restored-folders bob
            0.7 cluster upgrade-chunks
            """;

    /** What the earlier node would misread is refused while it runs, and all else is done. */
    void assertEachWaitsForItsRelease(ClusterProcess oldNode) throws IOException {
        Path script = Files.writeString(folder.resolve("script"), "keep;\n");
        String name = "127.0.0.1:" + oldNode.port();
        String shown = version.number() + ".0";
        Eventually.eventually(
                () -> runNew("cluster status").output().contains(name + ": " + shown));

        String refusal =
                "must wait until mailbox node %s is upgraded: it runs %s"
                        .formatted(name, version.number());
        for (String line : NEEDS.replace("SCRIPT", script.toString()).lines().toList()) {
            String[] row = line.split(" ", 2);
            Ended command = runNew(row[1]);
            if (row[0].compareTo(version.number()) > 0) {
                assertTrue(command.output().contains(refusal), line + ": " + command);
            } else {
                assertEquals(0, command.status(), line + ": " + command);
            }
        }
    }

    void assertEarlierCommandLineWorks() throws IOException, InterruptedException {
        Path mail =
                Files.writeString(folder.resolve("hello.eml"), "Subject: hello\r\n\r\nHello\r\n");
        Path export = folder.resolve("export");
        runEarlier("account add carol --password=first");
        runEarlier("account password carol --password=second");
        runEarlier("account quota carol --storage=20M");
        runEarlier("import --account=carol " + mail);
        runEarlier("export --account=carol --format=MBOX " + export);
        assertTrue(Files.readString(export.resolve("INBOX.mbox")).contains("Subject: hello"));
        runEarlier("account restore carol --at=" + Instant.now() + " --into=Restored");
        runEarlier("message undelete carol --into=Undeleted");
        runEarlier("account history carol");
        runEarlier("account delete carol");
        runEarlier("account undelete carol");
        runEarlier("account verify --all --content");
        runEarlier("search rebuild carol");
        runEarlier("search status carol");
        runEarlier("search verify carol");
        List<String> accounts = runEarlier("account list").lines().toList();
        assertTrue(accounts.contains("carol"), accounts::toString);
        if (version == EarlierVersion.FIRST) { // it lists them in the order of the store
            accounts = accounts.stream().sorted().toList();
        }
        assertEquals(runNew("account list").output().lines().toList(), accounts);
    }

    private String runEarlier(String command) throws IOException, InterruptedException {
        return CulverProcess.runIn(version.checkout(), words(command));
    }

    private record Ended(int status, String output) {}

    private Ended runNew(String command) {
        var output = new StringWriter();
        var writer = new PrintWriter(output, true);
        int status =
                Culver.commandLine(words(command))
                        .setOut(writer)
                        .setErr(writer)
                        .setExecutionExceptionHandler((failure, _, _) -> {
                            writer.println(failure.getMessage());
                            return 1;
                        })
                        .execute(words(command));
        return new Ended(status, output.toString());
    }

    private String[] words(String command) {
        return (command + " --data=" + newNode.data()).split(" ", -1);
    }
}
