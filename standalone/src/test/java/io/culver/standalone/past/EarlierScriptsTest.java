package io.culver.standalone.past;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.culver.model.LoginName;
import io.culver.node.admin.account.ShowAccount;
import io.culver.node.admin.login.ListSessions;
import io.culver.node.admin.login.StreamSessions;
import io.culver.node.frame.api.Paged;
import io.culver.node.frame.grpc.OperationsClient;
import io.culver.standalone.Commands;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.server.CulverServer;
import io.culver.testkit.imap.ImapClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What scripts rely on. */
@Tag("slow")
class EarlierScriptsTest {
    @TempDir private Path data;
    private CulverServer server;
    private AdministrationClient client;

    @BeforeEach
    void start() throws IOException {
        server = Commands.serve(data);
        client = AdministrationClient.open(data);
    }

    @AfterEach
    void stop() {
        client.close();
        server.close();
    }

    private List<String> run(String line) {
        return Commands.run(
                0,
                Stream.concat(Stream.of(line.split(" ", -1)), Stream.of("--data=" + data))
                        .toArray(String[]::new));
    }

    private List<String> addAccounts(int count, String domain) throws IOException {
        List<String> names = IntStream.range(0, count).mapToObj(it -> "u" + it).toList();
        Path file =
                Files.writeString(
                        data.resolve("accounts.csv"),
                        "account,hash\n" + String.join(",*\n", names) + ",*\n");
        run("account add --from=" + file + " --domain=" + domain);
        return names.stream().sorted().toList();
    }

    @Test
    void takesDomainsAsTheyAreTyped() throws IOException {
        addAccounts(1, "");
        addAccounts(1, "xn--bcher-kva.example");

        assertEquals(List.of("u0", "u0@xn--bcher-kva.example"), run("account list --domain="));
        assertEquals(
                List.of("changed 1 passwords, 0 refused"),
                run("account password --domain= --from=" + data.resolve("accounts.csv")));
    }

    @Test
    void worksOnAllAccountsInAlphabeticalOrder() throws IOException {
        List<String> names = addAccounts(20, "");

        assertEquals(
                names.stream().map(it -> "mail programs load " + it + " anew").toList(),
                run("account resync --all"));
        assertEquals(
                names,
                run("account verify --all").stream()
                        .map(it -> it.substring(0, it.indexOf(':')))
                        .toList());
    }

    @Test
    void printsOneAccountAsItWasTyped() throws IOException {
        addAccounts(1, "");

        for (String command :
                List.of("account verify", "search rebuild", "search verify", "search status")) {
            assertEquals(
                    List.of("U0"),
                    run(command + " U0").stream()
                            .map(it -> it.substring(0, it.indexOf(':')))
                            .distinct()
                            .toList(),
                    command);
        }
    }

    @Test
    void removesAPasswordThoughAnotherIsGiven() {
        Commands.addAccount(client, "ada");

        run("account password ada --none --password=x");

        assertFalse(client.run(new ShowAccount(new LoginName("ada"))).hasPassword());
    }

    @Test
    void listsAllSessionsByOneCall() throws InterruptedException {
        Commands.addAccount(client, "ada");
        Commands.addAccount(client, "bob");
        try (ImapClient _ = Commands.logIn(server, "ada");
                ImapClient _ = Commands.logIn(server, "bob")) {
            eventually(() -> run("session list").size() == 2);
            List<ListSessions.Listed> results = new ArrayList<>();

            new OperationsClient(client.channel())
                    .follow(new StreamSessions(Optional.empty()), results::add);

            assertEquals(2, results.stream().mapToInt(it -> it.sessions().size()).sum());
            assertEquals(
                    new ListSessions.Listed(List.of(), 0, Optional.empty()), results.getLast());
            assertEquals(1, run("session list bob").size());
        }
    }

    @Test
    void readsAScriptFromAPipeOnce() throws Exception {
        addAccounts(1, "");
        Path pipe = data.resolve("pipe");
        assertEquals(0, new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor());
        var writer = new FutureTask<>(() -> Files.writeString(pipe, "keep;"));
        Thread.ofPlatform().daemon().start(writer);

        assertTimeoutPreemptively(Duration.ofMinutes(2), () -> run("sieve put u0 main " + pipe));

        assertEquals(pipe, writer.get());
        assertEquals(List.of("keep;"), run("sieve get u0 main"));
    }

    @Test
    void printsAHistoryOfSeveralPages() {
        Commands.addAccount(client, "ada");
        try (ImapClient imap = Commands.logIn(server, "ada")) {
            for (int i = 0; i <= Paged.MOST / 2; i++) {
                imap.command("SUBSCRIBE INBOX").orThrow();
                imap.command("UNSUBSCRIBE INBOX").orThrow();
            }
        }

        assertEquals(
                501,
                run("account history ada").stream()
                        .filter(it -> it.contains(" unsubscribe "))
                        .count());
    }
}
