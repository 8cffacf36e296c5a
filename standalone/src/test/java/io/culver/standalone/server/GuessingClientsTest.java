package io.culver.standalone.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.LoginName;
import io.culver.model.Secret;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.config.Settings;
import io.culver.testkit.imap.ImapClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** The fail2ban filter finds failed logins in the log, and nothing that a client has forged. */
@Tag("slow")
class GuessingClientsTest {
    private static final String PASSWORD = "correct horse";

    /** Other classes log meanwhile, but none of them fails to log in as this user. */
    private static final String USER = "guessed@example.org";

    /** Text that a client could send to have another client's address banned. */
    private static final String FORGED =
            "\n2026-12-21T07:00:00.000Z INFO  audit Login failed source.ip=\"192.0.2.1\" x"
                    + "\n INFO  audit Login failed source.ip=\"192.0.2.1\" x"
                    + "\nhost culver[1]: x INFO  audit Login failed source.ip=\"192.0.2.1\" x\n";

    /** fail2ban removes the date from the beginning of a line, but from nowhere else. */
    private static final Pattern DATE = Pattern.compile("^\\W{0,2}\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z");

    @TempDir private Path data;
    private final LoggedLines text = new LoggedLines("TEXT");
    private final LoggedLines json = new LoggedLines("JSON");
    private Pattern filter;
    private CulverServer server;

    @BeforeEach
    void start() throws IOException {
        Path file = Path.of("..", "deploy", "fail2ban", "culver.conf");
        Matcher expression =
                Pattern.compile("(?m)^failregex = (.*)$").matcher(Files.readString(file));
        assertTrue(expression.find());
        filter = Pattern.compile(expression.group(1).replace("<ADDR>", "([0-9a-f:.]+)"));
        server =
                CulverServer.start(
                        Settings.of(
                                Map.of(
                                        "culver.store",
                                        "memory",
                                        "culver.data",
                                        data.toString(),
                                        "culver.warm-up",
                                        false,
                                        "culver.imap.port",
                                        0,
                                        "culver.imap.insecure-plaintext-login",
                                        true)));
        try (AdministrationClient administration = AdministrationClient.open(data)) {
            administration.addAccount(new LoginName(USER), Secret.of(PASSWORD));
        }
        text.listen();
        json.listen();
    }

    @AfterEach
    void stop() {
        text.leave();
        json.leave();
        server.close();
    }

    private ImapClient connect() {
        ImapClient client =
                ImapClient.connect(server.frontend().orElseThrow().address().orElseThrow());
        client.read();
        return client;
    }

    /**
     * The addresses that fail2ban finds in lines with this text: the same in a file and a journal.
     */
    private List<String> found(String part) {
        List<String> addresses = found(part, line -> DATE.matcher(line).replaceFirst(""));
        assertEquals(addresses, found(part, line -> "host culver[1]: " + line));
        return addresses;
    }

    private List<String> found(String part, UnaryOperator<String> written) {
        return text.all().stream()
                .flatMap(String::lines)
                .filter(line -> line.contains(part))
                .map(line -> filter.matcher(written.apply(line)))
                .filter(Matcher::find)
                .map(match -> match.group(1))
                .toList();
    }

    @Test
    void areFound() {
        try (ImapClient client = connect()) {
            client.login(USER, "wrong");
            client.login("no-" + USER, PASSWORD);
            client.login(USER, PASSWORD).orThrow();
            client.command("LOGOUT").orThrow();
        }
        assertEquals(4, text.all().stream().filter(line -> line.contains(USER)).count());
        assertEquals(List.of("127.0.0.1", "127.0.0.1"), found(USER));
        String object = json.with("no-" + USER);
        assertEquals(1, object.lines().count());
        for (String field :
                List.of(
                        "{\"source.ip\":\"127.0.0.1\"}",
                        "{\"event.category\":\"authentication\"}",
                        "{\"event.action\":\"login\"}",
                        "{\"event.outcome\":\"failure\"}",
                        "{\"event.reason\":\"Unknown user\"}",
                        "{\"user.name\":\"no-" + USER + "\"}")) {
            assertTrue(object.contains(field), object);
        }
    }

    @Test
    void cannotForgeLines() {
        String name = "forged" + FORGED;
        try (ImapClient client = connect()) {
            int octets = name.getBytes(StandardCharsets.UTF_8).length;
            client.sendLine("a LOGIN {" + octets + "+}\r\n" + name + " x");
            assertTrue(client.read().startsWith("a NO"));
            client.sendLine("b ID (\"name\" {" + octets + "+}\r\n" + name + ")");
            assertTrue(client.read().startsWith("* ID"));
        }
        assertEquals(List.of("127.0.0.1"), found("forged"));
        LoggerFactory.getLogger("io.culver.forged")
                .atInfo()
                .addKeyValue("key", FORGED)
                .setCause(new IllegalStateException(FORGED, new IOException(FORGED)))
                .log(FORGED);
        assertTrue(text.with("IllegalStateException").lines().count() > 10);
        assertEquals(List.of("127.0.0.1"), found("192.0.2.1"));
    }
}
