package io.culver.faults.nemesis;

import io.culver.standalone.whole.ProcessHost;
import io.culver.testkit.EarlierVersion;
import io.culver.testkit.transcript.CoveringTranscripts;
import io.culver.testkit.transcript.Transcripts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;

/** Plays transcripts at a front end whose version is not that of the mailbox nodes. */
record MixedTranscripts(EarlierVersion version, Path release, UpgradedCluster cluster) {
    /**
     * Transcripts whose responses depend on the version, because quota roots and RECENT have
     * changed.
     */
    private static final Set<String> CHANGED =
            Set.of(
                    "quota/overquota-of-messages.imap",
                    "quota/overquota-of-octets.imap",
                    "quota/without-limits.imap",
                    "qresync/sequence-match.imap",
                    "replace/two-sessions.imap");

    /**
     * Transcripts in which a new mailbox takes a vacant special use. Mailbox nodes decide that,
     * since 0.6.
     */
    private static final Set<String> WITH_VACANT_USE =
            Set.of(
                    "appendlimit/announced-and-enforced.imap",
                    "base/denormalized-names.imap",
                    "base/names-in-utf7-and-utf8.imap",
                    "programs/horde.imap",
                    "programs/roundcube.imap",
                    "utf8/names-in-both-forms.imap");

    private static final Path TRANSCRIPTS = Path.of("../frontend-imap/src/test/transcripts");

    Stream<DynamicTest> atNewFrontEnd(ClusterProcess frontend) throws IOException {
        return play(TRANSCRIPTS, release.resolve("transcripts"), frontend);
    }

    Stream<DynamicTest> atEarlierFrontEnd(ClusterProcess frontend) throws IOException {
        return play(release.resolve("transcripts"), TRANSCRIPTS, frontend);
    }

    private Stream<DynamicTest> play(Path ofFrontEnd, Path ofMailboxNodes, ClusterProcess frontend)
            throws IOException {
        var host = new ProcessHost(cluster.mailboxes.getFirst().data(), frontend.port());
        Stream<DynamicTest> common =
                CoveringTranscripts.in(ofFrontEnd, host)
                        .filter(it -> isCommon(it.getDisplayName()));
        if (version != EarlierVersion.FIFTH) {
            return common; // 0.6 agrees on vacant uses, and older ones differ in other lines, too
        }
        return Stream.concat(
                common,
                Transcripts.in(ofMailboxNodes, host)
                        .filter(it -> WITH_VACANT_USE.contains(it.getDisplayName())));
    }

    /** Whether both versions behave as the transcript says. */
    private boolean isCommon(String transcript) {
        boolean hasChanged = version.isBefore(EarlierVersion.THIRD) && CHANGED.contains(transcript);
        return !hasChanged
                && !(version.isBefore(EarlierVersion.SIXTH) && WITH_VACANT_USE.contains(transcript))
                && Files.exists(release.resolve("transcripts").resolve(transcript));
    }
}
