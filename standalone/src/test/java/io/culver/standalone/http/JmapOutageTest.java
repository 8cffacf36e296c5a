package io.culver.standalone.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.standalone.console.LateClock;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** States outlast the numbers that an account skips after a gap in the store's heartbeat. */
@Tag("slow")
class JmapOutageTest {
    @Test
    void changesAreOnlyTheNewEmail(@TempDir Path data) throws IOException {
        var clock = new LateClock();
        clock.lag(Duration.ofMinutes(10));
        try (ServedApi api = JmapUser.serve(data, Map.of("culver.store", "embedded"), clock)) {
            JmapUser ada = JmapUser.add(api, api.administrator("root", false, false));
            ada.imap("CREATE Other");
            List<String> boxes = JmapUser.texts(ada.call("Mailbox/query", "").path("ids"));
            String create =
                    "create: {a: {subject: 'tide', mailboxIds: {'%s': true, '%s': true}}}"
                            .formatted(boxes.getFirst(), boxes.getLast());
            ada.call("Email/set", create);
            String before = ada.state();
            JsonNode known = ada.call("Email/query", "").path("ids");
            String get =
                    "ids: ['%s'], properties: ['blobId', 'threadId', 'mailboxIds']"
                            .formatted(known.path(0).asString());
            JsonNode stored = ada.call("Email/get", get).path("list");
            String mailboxes = ada.call("Mailbox/get", "").path("state").asString();

            clock.lag(Duration.ZERO);
            String id =
                    ada.call("Email/set", create).path("created").path("a").path("id").asString();

            JsonNode changes = ada.call("Email/changes", "sinceState: '" + before + "'");
            assertEquals(List.of(id), JmapUser.texts(changes.path("created")));
            assertEquals(0, changes.path("updated").size() + changes.path("destroyed").size());
            assertEquals(stored, ada.call("Email/get", get).path("list"));
            JsonNode ofMailboxes = ada.call("Mailbox/changes", "sinceState: '" + mailboxes + "'");
            assertEquals(
                    0, ofMailboxes.path("created").size() + ofMailboxes.path("destroyed").size());
            JsonNode email = ada.call("Email/get", "ids: ['" + id + "']").path("list").path(0);
            assertEquals(2, email.path("mailboxIds").size());
        }
    }
}
