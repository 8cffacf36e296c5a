package io.culver.standalone.account;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.standalone.Commands;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.server.CulverServer;
import io.culver.testkit.imap.ImapClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class SessionCommandTest {
    private static final String BYE = "* BYE Session was ended by an administrator";

    @TempDir private Path data;

    @Test
    void listsAndEndsSessions() throws IOException {
        try (CulverServer server = Commands.serve(data);
                AdministrationClient client = AdministrationClient.open(data)) {
            Commands.addAccount(client, "ada");
            Commands.addAccount(client, "bob");
            assertEquals(List.of(), run("list"));

            ImapClient ada = Commands.logIn(server, "ada");
            ImapClient bob = Commands.logIn(server, "bob");
            eventually(() -> run("list").size() == 2);
            String line = run("list", "bob").getFirst();
            assertTrue(
                    line.matches("[0-9a-f]{8} bob\\S*: since \\S+Z from 127.0.0.1, at .*"), line);
            String object = run("list", "ada", "--json").getFirst();
            assertTrue(object.contains("\"mechanism\":\"LOGIN\""), object);

            assertEquals(List.of("sessions ended: 1"), run("end", "ada"));
            assertEquals(BYE, ada.read().text());
            String id = line.substring(0, line.indexOf(' '));
            assertEquals(List.of("sessions ended: 1"), run("end", id));
            assertEquals(BYE, bob.read().text());
            eventually(() -> run("list").isEmpty());

            Commands.refuses("no account or session has", "session", "end", id, "--data=" + data);
            Commands.refuses("No such account", "session", "list", "eve", "--data=" + data);
        }
    }

    private List<String> run(String command, String... arguments) {
        String[] all = new String[arguments.length + 3];
        all[0] = "session";
        all[1] = command;
        System.arraycopy(arguments, 0, all, 2, arguments.length);
        all[all.length - 1] = "--data=" + data;
        return Commands.run(0, all);
    }
}
