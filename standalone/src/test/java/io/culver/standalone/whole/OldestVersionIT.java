package io.culver.standalone.whole;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.proto.mailbox.v1.AdministrationGrpc;
import io.culver.proto.mailbox.v1.DisableAccountRequest;
import io.culver.standalone.Culver;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.testkit.EarlierVersion;
import io.culver.testkit.Eventually;
import io.culver.testkit.proof.Proof;
import io.culver.testkit.proof.ProofGroup;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * What an earlier node would misread is refused while it runs. Each node has a store of its own.
 */
@Proof(group = ProofGroup.OLDEST, minutes = 13)
@Timeout(900)
class OldestVersionIT {
    /** Commands with the release that each needs. */
    private static final String NEEDS =
            """
            0.1 account add bob --password=secret
            0.1 account add eve --none
            0.1 account quota bob --storage=1G
            0.1 account retention bob
            0.1 account expiry bob
            0.2 account alias bob robert
            0.2 account app-password add bob phone
            0.2 account password bob --hash={SHA}qUqP5cyxm6YcTAhz05Hph5gvu9M=
            0.2 account retention bob 3d
            0.2 account resync bob
            0.2 mailbox share bob INBOX --with=eve --rights=lr
            0.2 sieve put bob main SCRIPT
            0.2 account disable eve
            0.2 account rename eve eva
            0.3 account app-password add bob printer --send-only
            0.3 account password bob --hash={PLAIN-MD5}098f6bcd4621d373cade4e832627b4f6
            0.3 account password bob --hash={SHA}a94a8fe5ccb19ba61c4c0873d391e987982fbbd3
            0.3 account expiry bob --trash=30d
            0.3 account names bob --separator=.
            0.3 domain add example.org
            0.3 receiver add panel
            0.4 administrator add monitor --read-only
            """;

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

    /** For the earlier node, with only the keys that each version knows. */
    private String plainConfig() throws IOException {
        String text =
                "culver: {store: memory, warm-up: false, data: \"%s\", mailbox: {port: %s, target: \"127.0.0.1:%2$s\"}, search: {target: \"127.0.0.1:%s\"}}"
                        .formatted(folder.resolve("earlier"), earlier, CulverProcess.freePort());
        return "--config=" + Files.writeString(folder.resolve("plain.yml"), text);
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

    private static void assertHas(String expected, String output) {
        assertTrue(output.contains(expected), output);
    }

    @Test
    void theRefusalsNameTheEarlierNode() throws Exception {
        String pack = "account unpack src/test/past/c3b18df4/ada.culver";
        List<String> commands =
                List.of(
                        pack,
                        "account alias bob@example.org @example.org",
                        "administrator add monitor --read-only",
                        "account password bob@example.org --hash=$bcrypt-sha256$2b,4$dcJlJDwwxKb0vEz2CkcSce$nXXxEw/UtTsnl2YVJQnjyArThXzX53i");
        try (CulverProcess _ =
                CulverProcess.start("serve", "--role=mailbox", config("later", later))) {
            assertHas("added", culver("later", "account add bob@example.org --none"));
            try (CulverProcess _ =
                    CulverProcess.startIn(
                            EarlierVersion.THIRD.checkout(),
                            "serve",
                            "--role=mailbox",
                            config("earlier", earlier))) {
                Eventually.eventually(() ->
                        culver("later", "cluster status")
                                .contains(
                                        "version of mailbox node 127.0.0.1:%s: before 0.4"
                                                .formatted(earlier)));
                commands.forEach(it ->
                        assertHas(
                                "must wait until mailbox node 127.0.0.1:%s is upgraded"
                                        .formatted(earlier),
                                culver("later", it)));
            }
            Eventually.eventually(() -> culver("later", pack).contains("restored"));
            assertHas("added", culver("later", commands.get(1)));
        }
    }

    @ParameterizedTest
    @EnumSource
    void eachCommandWaitsForTheReleaseThatUnderstandsIt(EarlierVersion version) throws Exception {
        Path script = Files.writeString(folder.resolve("script"), "keep;\n");
        String runs = version.number();
        String shown = version.isBefore(EarlierVersion.FOURTH) ? "before 0.4" : runs + ".0";
        String refusal =
                "must wait until mailbox node 127.0.0.1:%s is upgraded: it runs %s"
                        .formatted(earlier, runs);
        try (CulverProcess _ =
                        CulverProcess.startIn(
                                version.checkout(), "serve", "--role=mailbox", plainConfig());
                CulverProcess _ =
                        CulverProcess.start("serve", "--role=mailbox", config("later", later));
                AdministrationClient client = AdministrationClient.open(folder.resolve("later"))) {
            Eventually.eventually(() ->
                    culver("later", "cluster status")
                            .contains("127.0.0.1:%s: %s".formatted(earlier, shown)));
            for (String line : NEEDS.replace("SCRIPT", script.toString()).lines().toList()) {
                String[] row = line.split(" ", 2);
                if (row[0].compareTo(runs) > 0) {
                    assertHas(refusal, culver("later", row[1]));
                } else {
                    assertEquals(
                            0,
                            Culver.run(
                                    (row[1] + " --data=" + folder.resolve("later")).split(" ", -1)),
                            line);
                }
            }
            if (version == EarlierVersion.FIRST) {
                var request = DisableAccountRequest.newBuilder().setLogin("bob").build();
                assertHas(
                        refusal,
                        assertThrows(
                                        StatusRuntimeException.class,
                                        () ->
                                                AdministrationGrpc.newBlockingStub(client.channel())
                                                        .disableAccount(request))
                                .toString());
            }
        }
    }

    @Test
    void anAccountMovesFromTheEarlierVersionAndBackUnlessItWasRestored() throws Exception {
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
            assertHas(
                    "restored",
                    culver("earlier", "account unpack src/test/past/c3b18df4/ada.culver"));
            assertHas(
                    "moved",
                    culver(
                            "earlier",
                            "account move ada@example.org --to=" + folder.resolve("later")));
            assertHas("sound", culver("later", "account verify ada@example.org --content"));
            assertHas("deleted", culver("earlier", "account delete ada@example.org --now"));
            assertHas("anew", culver("later", "account resync ada@example.org"));
            Path mail =
                    Files.writeString(
                            folder.resolve("one.eml"),
                            "From: eve@example.com\nSubject: later\n\nText\n");
            assertHas("imported 1", culver("later", "import --account=ada@example.org " + mail));
            assertHas(
                    "needs a service of 0.4",
                    culver(
                            "later",
                            "account move ada@example.org --to=" + folder.resolve("earlier")));
        }
    }
}
