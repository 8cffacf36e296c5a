package io.culver.standalone.account;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.standalone.Commands;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.server.CulverServer;
import io.culver.testkit.imap.ImapClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code culver limit}: its output and exit codes. */
@Tag("slow")
class LimitCommandTest {
    @TempDir private Path data;

    @Test
    void listsAndReleasesWhoMustWait() throws IOException {
        try (CulverServer server =
                        Commands.serve(data, Map.of("culver.limits.trusted-networks", ""));
                AdministrationClient client = AdministrationClient.open(data)) {
            Commands.addAccount(client, "ada");
            assertEquals(List.of(), run("list"));
            for (String guess : List.of("one", "two")) {
                try (var imap =
                        ImapClient.connect(
                                server.frontend().orElseThrow().address().orElseThrow())) {
                    assertTrue(imap.read().startsWith("* OK"));
                    assertFalse(imap.login("ada", guess).isOk());
                }
            }
            assertEquals(
                    List.of("ada: 2 wrong passwords from 127.0.0.1, next attempt in 2 s"),
                    run("list"));
            assertEquals(List.of("Ada released"), run("release", "Ada"));
            assertEquals(List.of(), run("list"));
            assertEquals(List.of("127.0.0.1 released"), run("release", "127.0.0.1"));
            assertEquals(List.of("127.0.0.1 had no wrong passwords"), run("release", "127.0.0.1"));
        }
    }

    private List<String> run(String command, String... names) {
        String[] all = new String[names.length + 3];
        all[0] = "limit";
        all[1] = command;
        all[2] = "--data=" + data;
        System.arraycopy(names, 0, all, 3, names.length);
        return Commands.run(0, all);
    }
}
