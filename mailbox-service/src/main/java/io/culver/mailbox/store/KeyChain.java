package io.culver.mailbox.store;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The master keys of an encrypted store, by their fingerprints.
 *
 * @param keys those in use, oldest first; the last one is active
 * @param superseded how many of the first keys no live account needs any more
 * @param rotated when each data key had been encrypted with the active key; absent during a
 *     rotation
 */
public record KeyChain(
        List<String> keys, int superseded, Optional<Instant> rotated, List<String> retired) {
    public KeyChain {
        keys = List.copyOf(keys);
        retired = List.copyOf(retired);
        if (superseded < 0 || superseded >= keys.size()) {
            throw new IllegalArgumentException("no key is active");
        }
    }

    public static KeyChain of(String first, Instant now) {
        return new KeyChain(List.of(first), 0, Optional.of(now), List.of());
    }

    public String active() {
        return keys.getLast();
    }

    /** The keys without which some mail could not be read. */
    public List<String> needed() {
        return keys.subList(superseded, keys.size());
    }

    /** The chain at the beginning of a rotation. */
    public KeyChain activating(String key) {
        return new KeyChain(
                Stream.concat(keys.stream(), Stream.of(key)).toList(),
                superseded,
                Optional.empty(),
                retired);
    }

    /** The chain at the end of a rotation. */
    public KeyChain rotatedAt(Instant time) {
        return new KeyChain(keys, keys.size() - 1, Optional.of(time), retired);
    }

    /** Whether the key is in use, or was retired. */
    public boolean hasHad(String key) {
        return keys.contains(key) || retired.contains(key);
    }

    /** This chain in place of an earlier one. All keys of both but the needed ones are retired. */
    public KeyChain succeeding(KeyChain earlier) {
        List<String> former =
                Stream.of(earlier.retired, earlier.keys, retired, keys)
                        .flatMap(List::stream)
                        .filter(it -> !needed().contains(it))
                        .distinct()
                        .toList();
        return new KeyChain(needed(), 0, rotated, former);
    }

    /** The chain without a superseded key. */
    public KeyChain retiring(String key) {
        return new KeyChain(
                keys.stream().filter(it -> !it.equals(key)).toList(),
                superseded - 1,
                rotated,
                Stream.concat(retired.stream(), Stream.of(key)).toList());
    }
}
