package io.culver.testkit;

import java.util.List;

/** The JVM options that cost the least processor time in a process that runs for a few minutes. */
public final class BriefJvm {
    /**
     * The serial collector stops all threads whenever the space for classes or compiled code grows,
     * so both are large from the start. Huge pages spare page faults; a system without them ignores
     * that option. Most processes end before they need the methods that were hot when their class
     * archive was made.
     */
    public static final List<String> OPTIONS =
            List.of(
                    Compilers.OPTION,
                    "-XX:+UseSerialGC",
                    "-XX:MetaspaceSize=256m",
                    "-XX:ReservedCodeCacheSize=240m",
                    "-XX:+IgnoreUnrecognizedVMOptions",
                    "-XX:+UseTransparentHugePages",
                    "-Xlog:pagesize=off",
                    "-XX:+UnlockDiagnosticVMOptions",
                    "-XX:-AOTReplayTraining");

    /** The same for an environment variable. */
    public static final String TEXT = String.join(" ", OPTIONS);

    private BriefJvm() {}
}
