package io.culver.model.sieve;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.culver.model.AnnotationName;
import io.culver.model.Octets;
import io.culver.model.time.ClockHistory;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The ids that an account's mail filter remembers: messages, for {@code duplicate}; senders that
 * got an automatic reply; recent redirects; and failures of which the user has a notice. They are
 * spread over 16 annotations, so that a new id writes little to the log.
 */
public final class SeenIds {
    /**
     * Ids of one annotation. If there are more, those that expire first are forgotten. All together
     * have room for the 1,000 replies that RFC 5230 §4.2 requires.
     */
    public static final int MAX_EACH = 90;

    /** The longest time for which an id is remembered. */
    public static final Duration LONGEST = Duration.ofDays(90);

    private static final String TOP = "/private/vendor/culver/sieve/seen/";

    private SeenIds() {}

    /** The short form in which an id is stored: a hash of 32 hexadecimal digits. */
    public static String key(String id) {
        return UUID.nameUUIDFromBytes(id.getBytes(UTF_8)).toString().replace("-", "");
    }

    private static AnnotationName annotation(String key) {
        return new AnnotationName(TOP + key.charAt(0));
    }

    public static boolean areStoredIn(AnnotationName name) {
        return name.value().startsWith(TOP);
    }

    /** The keys of all ids that have not expired. */
    public static Set<String> keys(Map<AnnotationName, Octets> annotations, Instant now) {
        return annotations.entrySet().stream()
                .filter(it -> areStoredIn(it.getKey()))
                .flatMap(it -> read(it.getValue(), now).keySet().stream())
                .collect(Collectors.toSet());
    }

    /**
     * Adds ids.
     *
     * @param expiries for each key, when it is forgotten
     * @return the annotations to set
     */
    public static Map<AnnotationName, Optional<Octets>> add(
            Map<AnnotationName, Octets> annotations, Map<String, Instant> expiries, Instant now) {
        Map<AnnotationName, Map<String, Instant>> changed = new HashMap<>();
        expiries.forEach((key, expiry) ->
                changed.computeIfAbsent(
                                annotation(key),
                                name -> read(annotations.getOrDefault(name, Octets.EMPTY), now))
                        .put(key, expiry));
        return changed.entrySet().stream()
                .collect(
                        Collectors.toMap(
                                Map.Entry::getKey, it -> Optional.of(write(it.getValue()))));
    }

    /**
     * Ignores lines that are malformed, and expiries so late that a wrong clock has stored them.
     */
    private static Map<String, Instant> read(Octets value, Instant now) {
        Map<String, Instant> expiries = new TreeMap<>();
        Instant latest = now.plus(LONGEST).plus(ClockHistory.TOLERANCE);
        new String(value.toArray(), US_ASCII)
                .lines()
                .filter(line -> line.matches("[0-9a-f]{32} [0-9]{1,11}"))
                .forEach(line -> {
                    Instant expiry = Instant.ofEpochSecond(Long.parseLong(line.substring(33)));
                    if (expiry.isAfter(now) && expiry.isBefore(latest)) {
                        expiries.put(line.substring(0, 32), expiry);
                    }
                });
        return expiries;
    }

    private static Octets write(Map<String, Instant> expiries) {
        Stream<Map.Entry<String, Instant>> kept =
                expiries.entrySet().stream()
                        .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                        .limit(MAX_EACH);
        String lines =
                kept.map(it -> it.getKey() + " " + it.getValue().getEpochSecond() + "\n")
                        .collect(Collectors.joining());
        return Octets.wrap(lines.getBytes(US_ASCII));
    }
}
