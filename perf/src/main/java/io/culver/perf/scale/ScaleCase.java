package io.culver.perf.scale;

import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The cases of {@code perf/scale}, in the order in which they run: first those that rest. */
public enum ScaleCase {
    DIRECTORY("a small and a large directory of accounts", Kind.COUNTS, DirectoryCase::run),
    IDLE("idle clients on one and on several front ends", Kind.COUNTS, IdleCase::run),
    MEMORY(
            "more accounts than heap: a delivery to each, all in IDLE, a storm",
            Kind.COUNTS,
            MemoryCase::run),
    DELIVERY(
            "mail for accounts of 10,000 messages that are not in memory",
            Kind.COUNTS,
            DeliveryCase::run);

    private enum Kind {
        /** May run beside a case that rests. */
        COUNTS,
        /** Needs the machine for itself. */
        TIMES,
        /** Takes many minutes at any size, so a quick run has it only if it is named. */
        LONG
    }

    private interface Body {
        void run(Trial trial) throws Exception;
    }

    private final String title;
    private final Kind kind;

    @SuppressWarnings("ImmutableEnumChecker") // references to static methods
    private final Body body;

    ScaleCase(String title, Kind kind, Body body) {
        this.title = title;
        this.kind = kind;
        this.body = body;
    }

    static ScaleCase parse(String text) {
        return Stream.of(values())
                .filter(it -> it.text().equals(text))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no such case: " + text));
    }

    /** The cases of a run that names none. */
    static Set<ScaleCase> usual(boolean isQuick) {
        return Stream.of(values())
                .filter(it -> !isQuick || it.kind != Kind.LONG)
                .collect(Collectors.toSet());
    }

    String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    String title() {
        return title;
    }

    boolean isTimed() {
        return kind != Kind.COUNTS;
    }

    void run(Trial trial) throws Exception {
        body.run(trial);
    }
}
