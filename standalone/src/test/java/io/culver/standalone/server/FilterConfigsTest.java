package io.culver.standalone.server;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.standalone.config.ConfigurationException;
import io.culver.standalone.config.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server does not start with settings that would filter mail wrongly. */
class FilterConfigsTest {
    @TempDir private Path scripts;

    private static void assertRefused(String key, Object value, String reason) {
        try (Settings settings = Settings.of(Map.of(key, value))) {
            String text =
                    assertThrows(
                                    ConfigurationException.class,
                                    () -> FilterConfigs.config(settings.filters(), "host"))
                            .toString();
            assertTrue(text.contains(key) && text.contains(reason), text);
        }
    }

    @Test
    void refusesScriptsThatCannotRun() throws IOException {
        assertRefused("culver.sieve.before", scripts + "/none", "none does not exist");

        Files.writeString(scripts.resolve("bad.sieve"), "keep;\nredirect;");
        assertRefused(
                "culver.sieve.after",
                scripts.toString(),
                "bad.sieve: line 2, column 1: redirect needs");

        for (int i = 0; i < 32; i++) {
            Files.writeString(scripts.resolve(i + ".sieve"), "keep;");
        }
        assertRefused("culver.sieve.before", scripts.toString(), "more than 32 scripts");
    }

    @Test
    void refusesWrongValues() {
        assertRefused(
                "culver.sieve.redirect-sender",
                "postmaster",
                "auto, sender, recipient, an address");
        assertRefused("culver.sieve.spam-header", "X-Spam: (.*)", "only the name");
        assertRefused("culver.sieve.spam-score-max", 0, "more than 0");
        assertRefused("culver.sieve.time-zone", "Berlin", "such as UTC or Europe/Berlin");
        assertRefused("culver.sieve.notifications", 33, "32");
    }
}
