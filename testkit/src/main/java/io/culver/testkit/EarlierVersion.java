package io.culver.testkit;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * The releases whose stored data this version reads. Tests open recordings of all, and build the
 * last two from the repository's history.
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
    SIXTH("0.6", "340c8235"),

    /** 0.7: encryption at rest; chunks with decoded base64. */
    SEVENTH("0.7", "447ce4e14");

    private static final Path BUILD = Path.of("standalone", "src", "test", "past", "build");
    private static final String PAST = "past";

    private final String number;
    private final String commit;

    EarlierVersion(String number, String commit) {
        this.number = number;
        this.commit = commit;
    }

    /** The last release, whose processes work beside those of this version. */
    public static EarlierVersion last() {
        return values()[values().length - 1];
    }

    /** The release before the last, whose mailbox nodes this version refuses. */
    public static EarlierVersion tooOld() {
        return values()[values().length - 2];
    }

    /** This release and all later ones. */
    public Stream<EarlierVersion> andLater() {
        return Stream.of(values()).filter(it -> !it.isBefore(this));
    }

    /** As {@link #andLater}, but with {@code -Dpast} only those that are recorded again. */
    public Stream<EarlierVersion> recordingsFromHere() {
        return andLater().filter(it -> System.getProperty(PAST) == null || it.isRewritten());
    }

    /** Whether {@code -Dpast=COMMIT} asks to write the version's recordings again. */
    public boolean isRewritten() {
        return System.getProperty(PAST, "").contains(commit);
    }

    /** A file that the version has written, for the tests of the module {@code standalone}. */
    public Path recorded(String name) {
        return Path.of("src", "test", "past", commit, name).toAbsolutePath();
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
     * @throws IllegalStateException for a release before {@link #tooOld}, unless it is recorded
     *     again
     */
    public Path checkout() throws IOException, InterruptedException {
        return checkout(Path.of(".."));
    }

    /** As {@link #checkout()}, for a program whose working directory is not a module's. */
    public Path checkout(Path project) throws IOException, InterruptedException {
        if (isBefore(tooOld()) && !isRewritten()) {
            throw new IllegalStateException("No test builds " + number + ": open a recording");
        }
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
