package io.culver.perf.cluster;

import java.util.EnumSet;
import java.util.Locale;
import java.util.stream.Stream;

/** What is measured, in the order of a run. */
enum Row {
    OLD_DISK("a message in the bucket"),
    NEW_DISK("a new message"),
    NOOP("NOOP"),
    STORE("STORE \\Seen"),
    POLL("poll, loaded"),
    FETCH("whole FETCH, not cached"),
    SYNC("a message of a sync"),
    ENVELOPES("1,000 envelopes, not cached"),
    OLD_ENVELOPES("1,000 envelopes of mail in the bucket"),
    APPEND("APPEND"),
    DELIVERY("delivery, loaded"),
    COLD_POLL("poll, 10,240 messages not loaded"),
    COLD_DELIVERY("delivery, not loaded"),
    SEARCH("SEARCH TEXT"),
    INDEXING("indexing a message"),
    FIRST_POLL("poll, first login"),
    LATE_POLL("poll, 15 minutes after the last");

    private final String title;

    Row(String title) {
        this.title = title;
    }

    static Row parse(String text) {
        return Stream.of(values())
                .filter(it -> it.text().equals(text))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("unknown row: " + text));
    }

    /** The name in {@code --only} and in the file of results. */
    String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    String title() {
        return title;
    }

    /** Whether its figures are octets on the disk, instead of processor time. */
    boolean isDisk() {
        return this == OLD_DISK || this == NEW_DISK;
    }

    /** The measured James has no LMTP, no index and no bucket, and keeps no accounts in memory. */
    boolean suitsJames() {
        return EnumSet.of(NOOP, STORE, POLL, APPEND, FETCH, ENVELOPES).contains(this);
    }
}
