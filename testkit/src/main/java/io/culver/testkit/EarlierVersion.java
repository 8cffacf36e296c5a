package io.culver.testkit;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * The versions whose stores this version reads, and whose front ends and command lines it serves.
 * They are built from the repository's history.
 */
public enum EarlierVersion {
    /** 0.1: embedded format 2; Cassandra's schema up to V003. */
    FIRST("0.1", "2f6b57b"),

    /** 0.2: Cassandra's schema up to V012. */
    SECOND("0.2", "6afb5745"),

    /** 0.3: embedded format 3; Cassandra's schema up to V017; parcels. */
    THIRD("0.3", "c3b18df4"),

    /** 0.4: Cassandra's schema up to V019; standbys; shared backups. */
    FOURTH("0.4", "5b962885"),

    /** 0.5: Cassandra's schema up to V020; slim metas; legal holds. */
    FIFTH("0.5", "387512e2"),

    /** 0.6: intents. */
    SIXTH("0.6", "340c8235");

    private static final Path BUILD = Path.of("standalone", "src", "test", "past", "build");

    private final String number;
    private final String commit;

    EarlierVersion(String number, String commit) {
        this.number = number;
        this.commit = commit;
    }

    /** The last release. */
    public static EarlierVersion last() {
        return values()[values().length - 1];
    }

    /** The last two releases, whose mailbox nodes work beside those of this version. */
    public static Stream<EarlierVersion> neighbours() {
        return values()[values().length - 2].andLater();
    }

    /** This release and all later ones. */
    public Stream<EarlierVersion> andLater() {
        return Stream.of(values()).filter(it -> !it.isBefore(this));
    }

    public boolean isBefore(EarlierVersion other) {
        return compareTo(other) < 0;
    }

    /** Such as {@code 0.4}. */
    public String number() {
        return number;
    }

    /** The abbreviated id of the version's commit. */
    public String commit() {
        return commit;
    }

    /**
     * Returns a directory whose {@code culver} starts the earlier version, and which has its {@code
     * transcripts}. The first call on a machine builds it, which takes minutes; the build is kept
     * in the user's cache.
     *
     * @throws IOException if it cannot be built, for instance because the history is missing
     */
    public Path checkout() throws IOException, InterruptedException {
        return checkout(Path.of(".."));
    }

    /** As {@link #checkout()}, for a program whose working directory is not a module's. */
    public Path checkout(Path project) throws IOException, InterruptedException {
        Process build =
                new ProcessBuilder(project.resolve(BUILD).toString(), commit)
                        .redirectError(ProcessBuilder.Redirect.INHERIT)
                        .start();
        String printed = new String(build.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (build.waitFor() != 0) {
            throw new IOException("Commit " + commit + " was not built; see standard error");
        }
        return Path.of(printed.strip());
    }
}
