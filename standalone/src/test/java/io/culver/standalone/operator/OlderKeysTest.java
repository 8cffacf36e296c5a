package io.culver.standalone.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.testkit.imap.ImapClient;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class OlderKeysTest {
    private static String key(int number) {
        return Base64.getEncoder().encodeToString(ByteBuffer.allocate(32).putInt(number).array())
                + "\n";
    }

    @Test
    void theStatusFailsUntilNoAccountNeedsTheOldKey(@TempDir Path folder) throws IOException {
        Path keys = Files.writeString(folder.resolve("keys"), key(1));
        String[] settings = {"objects.keys=" + keys, "objects.round=1d", "objects.after=2m"};
        var clock = new Desk.AheadClock();
        try (var site = new Site(folder.resolve("data"), clock, settings)) {
            site.must("account add ada --password=PASSWORD");
            try (ImapClient client = site.logIn("ada")) {
                client.append("INBOX", Site.message("old")).orThrow();
            }
            clock.advance(Duration.ofMinutes(3));
            site.must("objects move");
            site.must("objects status --keys");
            Files.writeString(keys, key(2) + key(1));
            site.restart(settings);
            Site.Ended paused = site.run("objects status --keys");
            assertEquals(1, paused.exit());
            assertTrue(paused.output().contains("older keys: 1"), paused.output());
            site.must("objects move");
            site.must("objects status --keys");
        }
    }
}
