package io.culver.standalone.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.culver.model.LoginName;
import io.culver.standalone.Commands;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.server.CulverServer;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.imap.ResponseLine;
import io.culver.transfer.mail.SampleMail;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The sample mail of {@code culver demo}. */
@Tag("slow")
class SampleMailTest {
    @TempDir private Path data;

    /** Thunderbird, Roundcube and others show only subscribed mailboxes. */
    @Test
    void allMailboxesAreSubscribed() throws IOException {
        try (CulverServer server = Commands.serve(data);
                AdministrationClient administration = AdministrationClient.open(data)) {
            Commands.addAccount(administration, "ada");
            new SampleMail(administration, new LoginName("ada")).fill();

            List<String> all;
            List<String> subscribed;
            try (ImapClient client = Commands.logIn(server, "ada")) {
                all = names(client, "LIST \"\" *");
                subscribed = names(client, "LIST (SUBSCRIBED) \"\" *");
            }
            assertFalse(all.isEmpty());
            assertEquals(all, subscribed);
        }
    }

    private static List<String> names(ImapClient client, String command) {
        return client.command(command).orThrow().untagged().stream()
                .map(ResponseLine::text)
                .map(line -> line.substring(line.indexOf(" \"/\" ")))
                .toList();
    }
}
