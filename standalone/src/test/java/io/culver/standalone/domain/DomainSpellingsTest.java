package io.culver.standalone.domain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.standalone.Commands;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.server.CulverServer;
import io.culver.testkit.imap.ImapClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands and logins with either spelling of a domain. RFC 5890 §2.3.2.1 */
@Tag("slow")
class DomainSpellingsTest {
    private static final String UNICODE = "@bücher.example";
    private static final String ASCII = "@xn--bcher-kva.example";

    @TempDir private Path data;

    @Test
    void areOneDomain() throws IOException {
        try (CulverServer server = Commands.serve(data);
                AdministrationClient client = AdministrationClient.open(data)) {
            Commands.addAccount(client, "ada" + UNICODE);
            Commands.addAccount(client, "bob" + ASCII);
            Commands.refuses(
                    "taken", "account", "add", "ada" + ASCII, "--password=x", "--data=" + data);
            assertEquals(
                    List.of("ada" + UNICODE, "bob" + ASCII),
                    run("account", "list", "--domain=bücher.example"));

            run("account", "alias", "ada" + ASCII, "king" + UNICODE);
            Commands.logIn(server, "king" + ASCII).close();
            run("account", "alias", "ada" + ASCII, "king" + ASCII, "--remove");
            run("account", "delete", "ada" + ASCII);
            run("account", "undelete", "ada" + ASCII);
            List<String> shown = run("account", "show", "ada" + ASCII);
            assertTrue(
                    shown.containsAll(List.of("account: ada" + UNICODE, "aliases: ")),
                    shown::toString);

            run("group", "add", "staff" + UNICODE, "ada" + ASCII);
            run(
                    "mailbox",
                    "share",
                    "bob" + UNICODE,
                    "INBOX",
                    "--with=$staff" + ASCII,
                    "--rights=lr");
            try (ImapClient ada = Commands.logIn(server, "ada" + ASCII)) {
                ada.command("EXAMINE \"Other Users/bob" + ASCII + "/INBOX\"").orThrow();
                ada.command("SETACL INBOX $staff" + ASCII + " lr").orThrow();
            }
            run(
                    "mailbox",
                    "share",
                    "bob" + UNICODE,
                    "INBOX",
                    "--with=$staff" + UNICODE,
                    "--rights=");
            assertTrue(
                    run("mailbox", "rights", "bob" + ASCII, "INBOX").stream()
                            .noneMatch(it -> it.contains("staff")));
        }
    }

    private List<String> run(String... arguments) {
        return Commands.run(
                0,
                Stream.concat(Stream.of(arguments), Stream.of("--data=" + data))
                        .toArray(String[]::new));
    }
}
