package io.culver.node.admin.attention;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.LoginName;
import io.culver.model.login.LoginAlarm;
import io.culver.node.admin.account.TestNode;
import io.culver.node.admin.attention.AttentionTopic.Alarm;
import io.culver.node.frame.grpc.OperationsClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ListAlarmsTest {
    private static List<Alarm> allPages(OperationsClient client) {
        List<Alarm> all = new ArrayList<>();
        Optional<String> after = Optional.empty();
        do {
            ListAlarms.Page page = client.run(new ListAlarms(after, Optional.of(40)));
            assertTrue(page.alarms().size() <= 40);
            all.addAll(page.alarms());
            after = page.next();
        } while (after.isPresent());
        return all;
    }

    @Test
    void pagesHaveAllAlarmsOfTheCallersDomains(@TempDir Path data) throws IOException {
        try (var node = new TestNode(data)) {
            List<LoginName> users =
                    Stream.of("a", "b", "c").map(it -> node.add("ada@" + it + ".example")).toList();
            Instant now = Instant.ofEpochMilli(node.core().node().clock().millis());
            List<Alarm> raised = new ArrayList<>();
            for (int i = 0; i < 450; i++) {
                LoginName user = users.get(i % 3);
                raised.add(
                        new Alarm(
                                now.minusSeconds(i),
                                user,
                                node.accounts().find(user).toString(),
                                LoginAlarm.Kind.LOGIN_AFTER_GUESSES,
                                Optional.of("192.0.2.1"),
                                Optional.of(20)));
            }
            var topic = AttentionTopic.of(node.core());
            topic.waiting().addAll(raised.reversed());
            topic.store();

            assertEquals(raised, allPages(node.administrator("root")));
            assertEquals(
                    raised.stream().filter(it -> !it.account().equals(users.getLast())).toList(),
                    allPages(node.administrator("panel", "a.example", "b.example")));
        }
    }

    @Test
    void refusesAPositionThatNoPageHasGiven() {
        assertThrows(
                IllegalArgumentException.class,
                () -> new ListAlarms(Optional.of("ada"), Optional.empty()));
    }
}
