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
    /** Commands whose changes an earlier node must read. */
    private static final String CHANGES =
            """
            account add bob --password=secret
            account add eve --none
            account quota bob --storage=1G
            account retention bob
            account expiry bob
            account alias bob robert
            account app-password add bob phone
            account password bob --hash={SHA}qUqP5cyxm6YcTAhz05Hph5gvu9M=
            account retention bob 3d
            account resync bob
            mailbox share bob INBOX --with=eve --rights=lr
            sieve put bob main SCRIPT
            account disable eve
            account rename eve eva
            account app-password add bob printer --send-only
            account password bob --hash={PLAIN-MD5}098f6bcd4621d373cade4e832627b4f6
            account password bob --hash={SHA}a94a8fe5ccb19ba61c4c0873d391e987982fbbd3
            account expiry bob --trash=30d
            account names bob --separator=.
            domain add example.org
            receiver add panel
            administrator add monitor --read-only
            hold add order-17 bob
            account restored-folders bob
            """;

    void assertEachWorksBeside(ClusterProcess oldNode) throws IOException {
        Path script = Files.writeString(folder.resolve("script"), "keep;\n");
        String name = "127.0.0.1:" + oldNode.port();
        String shown = version.number() + ".0";
        Eventually.eventually(
                () -> runNew("cluster status").output().contains(name + ": " + shown));

        for (String line : CHANGES.replace("SCRIPT", script.toString()).lines().toList()) {
            Ended command = runNew(line);
            assertEquals(0, command.status(), line + ": " + command);
        }
        String refusal = runNew("cluster finalize-upgrade").output();
        assertTrue(refusal.contains(name + " is upgraded: it runs " + version.number()), refusal);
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
        assertEquals(runNew("account list").output().lines().toList(), accounts);
    }

    private String runEarlier(String command) throws IOException, InterruptedException {
        return CulverProcess.runIn(version.checkout(), words(newNode, command));
    }

    record Ended(int status, String output) {}

    private Ended runNew(String command) {
        return run(newNode, command);
    }

    /** Runs this version's command line at a node. */
    static Ended run(ClusterProcess node, String command) {
        var output = new StringWriter();
        var writer = new PrintWriter(output, true);
        int status =
                Culver.commandLine(words(node, command))
                        .setOut(writer)
                        .setErr(writer)
                        .setExecutionExceptionHandler((failure, _, _) -> {
                            writer.println(failure.getMessage());
                            return 1;
                        })
                        .execute(words(node, command));
        return new Ended(status, output.toString());
    }

    private static String[] words(ClusterProcess node, String command) {
        return (command + " --data=" + node.data()).split(" ", -1);
    }
}
