package io.culver.model.sieve;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.AnnotationName;
import io.culver.model.Octets;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Ids are remembered until they expire, but never too many. */
class SeenIdsTest {
    private static final Instant NOW = Instant.ofEpochSecond(1_800_000_000);

    private final Map<AnnotationName, Octets> annotations = new HashMap<>();

    private String add(String id, Duration lifetime) {
        String key = SeenIds.key(id);
        SeenIds.add(annotations, Map.of(key, NOW.plus(lifetime)), NOW)
                .forEach((name, value) -> annotations.put(name, value.orElseThrow()));
        return key;
    }

    @Test
    void forgetsWhatHasExpired() {
        String first = add("<1@example.com>", Duration.ofMinutes(1));
        String second = add("<2@example.com>", Duration.ofMinutes(2));

        assertEquals(Set.of(first, second), SeenIds.keys(annotations, NOW));
        assertEquals(Set.of(second), SeenIds.keys(annotations, NOW.plusSeconds(60)));
    }

    @Test
    void forgetsWhatAClockHasStoredThatWasFarAhead() {
        String key = add("<1@example.com>", Duration.ofMinutes(1));

        assertEquals(Set.of(key), SeenIds.keys(annotations, NOW.minus(Duration.ofDays(1))));
        assertEquals(Set.of(), SeenIds.keys(annotations, NOW.minus(Duration.ofDays(365))));
    }

    @Test
    @Tag("slow")
    void forgetsWhatExpiresFirstIfThereAreTooMany() {
        String longest = add("first", Duration.ofDays(90));
        String shortest = add("second", Duration.ofSeconds(1));
        for (int i = 0; i < 5000; i++) {
            add("id " + i, Duration.ofDays(1));
        }
        Set<String> known = SeenIds.keys(annotations, NOW);

        assertEquals(16 * SeenIds.MAX_EACH, known.size());
        assertTrue(known.contains(longest));
        assertFalse(known.contains(shortest));
        assertEquals(16, annotations.size());
        annotations.values().forEach(it -> assertTrue(it.size() < 4096));
    }
}
