package io.culver.http.console.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import gg.jte.Content;
import gg.jte.output.StringOutput;
import java.time.Instant;
import java.time.ZoneId;
import org.junit.jupiter.api.Test;

class WordsTest {
    private static final Instant NOW = Instant.parse("2026-03-29T22:30:00Z");

    private final Words english = words("en", "UTC");
    private final Words german = words("de", "Europe/Berlin");

    private static Words words(String language, String zone) {
        return new Words(Language.of(language).orElseThrow(), ZoneId.of(zone), NOW);
    }

    private static String markup(Content content) {
        var out = new StringOutput();
        content.writeTo(out);
        return out.toString();
    }

    @Test
    void valuesStayText() {
        assertEquals(
                "also <bdi>&lt;/bdi&gt;{0}'&amp;␍␊[U+202E][U+0085]שלום</bdi>",
                markup(english.say("people.alias", "</bdi>{0}'&\r\n\u202e\u0085שלום")));
    }

    @Test
    void joinersStay() {
        assertEquals("می\u200cروم", english.plain("می\u200cروم"));
    }

    @Test
    void numbersFollowTheLanguage() {
        assertEquals("3,000 messages are back.", markup(english.say("recovery.done", 3000L)));
        assertEquals(
                "3.000 Nachrichten sind wieder da.", markup(german.say("recovery.done", 3000)));
        assertEquals("1 Nachricht ist wieder da.", markup(german.say("recovery.done", 1)));
        assertEquals("1,5\u00a0GiB", german.size(3L << 29));
        assertEquals("8,192\u00a0PiB", english.size(Long.MAX_VALUE));
    }

    @Test
    void daysAreThoseOfTheReader() {
        Instant earlier = Instant.parse("2026-03-29T21:30:00Z");
        assertEquals("today 21:30", english.time(earlier));
        assertEquals("gestern 23:30", german.time(earlier));
        assertEquals("28. März 2026, 22:30", german.time(earlier.minusSeconds(86_400)));
    }

    @Test
    void daysBeginInTheReadersZone() {
        var tokyo =
                new Words(
                        Language.ALL.getFirst(),
                        ZoneId.of("Asia/Tokyo"),
                        Instant.parse("2026-05-06T03:00:00Z"));
        assertEquals("Today", tokyo.heading(Instant.parse("2026-05-05T15:00:00Z")));
        assertEquals("Yesterday", tokyo.heading(Instant.parse("2026-05-05T14:59:00Z")));
        assertEquals("Monday, 4 May 2026", tokyo.heading(Instant.parse("2026-05-04T14:59:00Z")));
    }
}
