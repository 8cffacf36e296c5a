package io.culver.standalone.account;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.LoginName;
import io.culver.node.admin.account.ShowAccount;
import io.culver.standalone.Commands;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.server.CulverServer;
import io.culver.testkit.imap.ImapClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Adds the accounts of a file, and prints the time for 1,000 of them. {@code
 * -Dculver.added-accounts=20000} sets another number.
 */
@Tag("slow")
class AddAccountsTest {
    private static final int MANY = Integer.getInteger("culver.added-accounts", 1_000);

    /** The hash of "secret", made by {@code doveadm pw}. */
    private static final String HASH =
            "{SSHA512}SkK+uxGJN4JFTF8SmRKsTrEXTuaAIe+sMXk11JGaSuUADZuJzgc"
                    + "MAuijJjI7VKmSrMBcEjDVGLVFRxBgdH/SU9fNIkA=";

    @TempDir private Path data;

    @Test
    void addsWhatIsMissingAndReportsWhatCannotBeAdded() throws IOException {
        Path file = data.resolve("accounts.csv");
        Path service = data.resolve("service");
        try (CulverServer server = Commands.serve(service);
                AdministrationClient client = AdministrationClient.open(service)) {
            Files.writeString(file, "account,hash,messages\nada," + HASH + ",5\nbob,{DES}x,\n");
            assertEquals(
                    List.of("added 1 accounts, 0 were there already, 1 refused"),
                    run(1, service, file));

            Files.writeString(file, "account,hash,password\nada," + HASH + ",\nbob,,secret\n");
            assertEquals(
                    List.of("added 1 accounts, 1 were there already, 0 refused"),
                    run(0, service, file));
            assertEquals(
                    Optional.of(5L),
                    client.run(new ShowAccount(new LoginName("ada")))
                            .messages()
                            .orElseThrow()
                            .limit());

            logIn(server, "ada");
            logIn(server, "bob");
            assertEquals(
                    List.of("added 0 accounts, 2 were there already, 0 refused"),
                    run(0, service, file));

            Files.writeString(file, "account,password\nada,secret\nbob,other\n");
            assertEquals(
                    List.of("added 0 accounts, 1 were there already, 1 refused"),
                    run(1, service, file));

            Files.writeString(file, "account,password\n");
            Commands.refuses(
                    "no accounts in", "account", "add", "--data=" + service, "--from=" + file);
        }
    }

    @Test
    void previewsAndNamesEveryWrongLine() throws IOException {
        var text = new StringBuilder("account,hash\nada,*\n");
        for (int i = 0; i < 150; i++) {
            text.append("user").append(i).append(",{DES}x\n");
        }
        Path file = Files.writeString(data.resolve("accounts.csv"), text);
        String service = "--data=" + data.resolve("service");
        try (CulverServer _ = Commands.serve(data.resolve("service"))) {
            String output =
                    Commands.output(1, "account", "add", service, "--from=" + file, "--preview");

            assertTrue(
                    output.startsWith("would add 1 accounts, 0 are there already, 150 refused"),
                    output);
            assertEquals(
                    IntStream.range(0, 150)
                            .mapToObj(i ->
                                    "refused: line %s: user%s: Password hash: {DES}: not supported"
                                            .formatted(i + 3, i))
                            .toList(),
                    output.lines().filter(it -> it.startsWith("refused")).toList());
            assertEquals(List.of(), Commands.run(0, "account", "list", service));
        }
    }

    @Test
    void addsOneAccountWithAHashAndLimits() throws IOException {
        String service = "--data=" + data;
        try (CulverServer server = Commands.serve(data)) {
            assertEquals(
                    List.of("account Ada added"),
                    Commands.run(
                            0, "account", "add", service, "Ada", "--hash=" + HASH, "--storage=1K"));
            logIn(server, "ada");
            assertEquals(
                    "storage: 0 of 1024",
                    Commands.run(0, "account", "quota", service, "ada").getFirst());
            Commands.refuses("name is taken", "account", "add", service, "ada", "--hash=" + HASH);
            Commands.refuses("no password: give", "account", "add", service, "bob");
            Commands.refuses(
                    "no such file", "account", "add", service, "--from=" + data.resolve("absent"));
            Commands.run(2, "account", "add", service);
            Commands.run(2, "account", "add", service, "bob", "--none", "--password=x");
            Commands.run(2, "account", "add", service, "bob", "--none", "--messages=5K");
            Commands.run(2, "account", "resync", service);
        }
    }

    private static void logIn(CulverServer server, String login) {
        try (var client =
                ImapClient.connect(server.frontend().orElseThrow().address().orElseThrow())) {
            client.read();
            client.login(login, "secret").orThrow();
        }
    }

    @Test
    void addsMany() throws IOException {
        var text = new StringBuilder("account,hash,storage\n");
        for (int i = 0; i < MANY; i++) {
            text.append("user").append(i).append("@example.org,").append(HASH).append(",20G\n");
        }
        Path file = Files.writeString(data.resolve("accounts.csv"), text);
        Path service = data.resolve("service");
        try (CulverServer _ = Commands.serve(service);
                AdministrationClient client = AdministrationClient.open(service)) {
            long begin = System.nanoTime();
            List<String> output = run(0, service, file);
            Duration taken = Duration.ofNanos(System.nanoTime() - begin);
            System.out.println(output + " in " + taken.toMillis() + " ms");
            assertTrue(output.getFirst().startsWith("added " + MANY + " accounts"));
            assertEquals(MANY, client.logins().size());
        }
    }

    private static List<String> run(int exit, Path service, Path file) {
        return Commands.run(exit, "account", "add", "--data=" + service, "--from=" + file);
    }
}
