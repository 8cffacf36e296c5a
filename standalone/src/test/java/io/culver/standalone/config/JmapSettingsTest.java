package io.culver.standalone.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import org.junit.jupiter.api.Test;

class JmapSettingsTest {
    private static String contact(String given, String url, String console) {
        return new JmapSettings(true, 0, url, "", 1, 1, 1, given)
                .checkedPushContact(console)
                .orElse("");
    }

    @Test
    void theContactIsTheFirstPublicAddress() {
        assertEquals(
                "mailto:a@example.org",
                contact("mailto:a@example.org", "https://j.example.org", ""));
        assertEquals(
                "https://j.example.org:1444",
                contact("", "https://j.example.org:1444", "https://example.org"));
        assertEquals(
                "https://example.org",
                contact("", "https://localhost:1444", "https://example.org"));
        assertEquals("", contact("", "https://127.0.0.1", "https://mail.local"));
    }

    @Test
    void refusesAContactThatIsNotPublic() {
        for (String it :
                List.of(
                        "a@example.org",
                        "mailto:a@localhost",
                        "mailto: a@example.org",
                        "http://example.org")) {
            assertThrows(ConfigurationException.class, () -> contact(it, "", ""));
        }
    }
}
