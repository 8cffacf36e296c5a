package io.culver.standalone.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.standalone.config.Settings;
import io.culver.testkit.net.ReservedPort;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A front end starts without mailbox nodes, and tells operators that it waits for one. */
@Tag("slow")
class MissingNodesTest {
    private final LoggedLines lines = new LoggedLines("TEXT");

    @TempDir private Path folder;

    @BeforeEach
    void listen() {
        lines.listen();
    }

    @AfterEach
    void leave() {
        lines.leave();
    }

    private CulverServer start(String role, Map<String, Object> more) throws IOException {
        Map<String, Object> settings = new HashMap<>(more);
        settings.put("culver.role", role);
        settings.put("culver.warm-up", false);
        settings.put("culver.store", "memory");
        settings.put("culver.data", folder.resolve(role).toString());
        return CulverServer.start(Settings.of(settings));
    }

    @Test
    void areLogged() throws IOException, InterruptedException {
        int port = ReservedPort.next();
        String target = "127.0.0.1:" + port;
        Map<String, Object> frontend =
                Map.of(
                        "culver.imap.port",
                        0,
                        "culver.imap.insecure-plaintext-login",
                        true,
                        "culver.mailbox.target",
                        target);
        CulverServer waiting = start("frontend-imap", frontend);
        lines.await("No mailbox node can be reached", target);
        try (CulverServer _ = start("mailbox", Map.of("culver.mailbox.port", port))) {
            try (waiting) {
                lines.await("Mailbox nodes can be reached", target);
            }
            long warnings =
                    lines.all().stream().filter(it -> it.contains("No mailbox node")).count();
            assertEquals(1, warnings, "a front end that stops misses none");
        }
    }
}
