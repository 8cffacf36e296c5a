package io.culver.standalone.account;

import static org.junit.jupiter.api.Assertions.assertEquals;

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

@Tag("slow")
class NameFormCommandTest {
    @TempDir private Path data;

    @Test
    void setsShowsAndResetsTheFormOfAnAccount() throws IOException {
        try (CulverServer server = Commands.serve(data);
                AdministrationClient client = AdministrationClient.open(data)) {
            Commands.addAccount(client, "ada");
            List<String> none = List.of("ada: as the settings culver.names");
            List<String> own = List.of("ada: separator \".\", prefix \"INBOX.\", no UTF-8");
            assertEquals(none, Commands.run(0, command()));

            assertEquals(
                    own, Commands.run(0, command("--separator=.", "--prefix=INBOX.", "--no-utf8")));
            Commands.refuses(
                    "must end with the separator", command("--separator=/", "--prefix=INBOX."));
            Commands.refuses("give --separator", command("--no-utf8"));
            Commands.refuses("either", command("--reset", "--separator=."));
            assertEquals(own, Commands.run(0, command()));
            assertEquals("* LIST (\\HasNoChildren \\Sent) \".\" INBOX.Sent", sent(server));

            assertEquals(none, Commands.run(0, command("--reset")));
            assertEquals("* LIST (\\HasNoChildren \\Sent) \"/\" Sent", sent(server));
        }
    }

    private static String sent(CulverServer server) {
        try (ImapClient ada = Commands.logIn(server, "ada")) {
            return ada.command("LIST \"\" *Sent").orThrow().untagged().getFirst().text();
        }
    }

    private String[] command(String... options) {
        return Stream.concat(
                        Stream.of("account", "names", "ada", "--data=" + data), Stream.of(options))
                .toArray(String[]::new);
    }
}
