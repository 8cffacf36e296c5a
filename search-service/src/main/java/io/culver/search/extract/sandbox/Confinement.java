package io.culver.search.extract.sandbox;

import java.util.Optional;

/** How far workers are confined, best first. */
public enum Confinement {
    /** By seccomp and Landlock. */
    FULL,
    /** Only by seccomp: a worker can use the files of its user, and by them the server. */
    SYSTEM_CALLS,
    NONE;

    /** The best that this system and processor may offer. */
    public static Confinement ofThisPlatform() {
        return Processor.ofThisProcess().isPresent() ? FULL : NONE;
    }

    /** The feature of Linux for whose lack this was chosen. */
    public Optional<String> missing() {
        return switch (this) {
            case FULL -> Optional.empty();
            case SYSTEM_CALLS -> Optional.of("Landlock");
            case NONE -> Optional.of("seccomp");
        };
    }
}
