package io.culver.standalone.whole;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.standalone.Culver;
import io.culver.testkit.EarlierVersion;
import io.culver.testkit.proof.Proof;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Accounts move here from 0.3, the first one that has packs. */
@Proof
@Timeout(900)
class OldestVersionIT {
    @TempDir private Path folder;
    private final int earlier = CulverProcess.freePort();
    private final int later = CulverProcess.freePort();

    private String config(String name, int port) throws IOException {
        return "--config="
                + Files.writeString(
                        folder.resolve(name + ".yml"),
                        """
                        culver:
                          store: memory
                          warm-up: false
                          data: "%s"
                          mailbox: {port: %s, target: "127.0.0.1:%s,127.0.0.1:%s", join-time: 0s, handover-time: 0s}
                          search: {target: "127.0.0.1:%s"}
                        """
                                .formatted(
                                        folder.resolve(name),
                                        port,
                                        earlier,
                                        later,
                                        CulverProcess.freePort()));
    }

    private String culver(String node, String command) {
        var output = new StringWriter();
        var writer = new PrintWriter(output, true);
        String[] words = (command + " --data=" + folder.resolve(node)).split(" ", -1);
        var _ =
                Culver.commandLine(words)
                        .setOut(writer)
                        .setErr(writer)
                        .setExecutionExceptionHandler((failure, _, _) -> {
                            writer.println(failure.getMessage());
                            return 1;
                        })
                        .execute(words);
        return output.toString();
    }

    /** A server of 0.3 needs its own command line. */
    private String earlierCulver(String command) throws IOException, InterruptedException {
        String[] words = (command + " --data=" + folder.resolve("earlier")).split(" ", -1);
        return CulverProcess.runIn(EarlierVersion.THIRD.checkout(), words);
    }

    private static void assertHas(String expected, String output) {
        assertTrue(output.contains(expected), output);
    }

    @Test
    void anAccountMovesFromTheEarlierVersionButNotBack() throws Exception {
        try (CulverProcess _ =
                        CulverProcess.start(
                                "serve",
                                "--port=0",
                                "--insecure-plaintext-login",
                                config("later", later));
                CulverProcess _ =
                        CulverProcess.startIn(
                                EarlierVersion.THIRD.checkout(),
                                "serve",
                                "--port=0",
                                "--insecure-plaintext-login",
                                config("earlier", earlier))) {
            Path pack = Path.of("src/test/past/c3b18df4/ada.culver").toAbsolutePath();
            assertHas("restored", earlierCulver("account unpack " + pack));
            assertHas(
                    "moved",
                    earlierCulver("account move ada@example.org --to=" + folder.resolve("later")));
            assertHas("sound", culver("later", "account verify ada@example.org --content"));
            assertHas("deleted", earlierCulver("account delete ada@example.org --now"));
            assertHas("anew", culver("later", "account resync ada@example.org"));
            Path mail =
                    Files.writeString(
                            folder.resolve("one.eml"),
                            "From: eve@example.com\nSubject: later\n\nText\n");
            assertHas("imported 1", culver("later", "import --account=ada@example.org " + mail));
            assertHas(
                    "must run 0.5 or later",
                    culver(
                            "later",
                            "account move ada@example.org --to=" + folder.resolve("earlier")));
        }
    }
}
