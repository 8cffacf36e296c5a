package io.culver.faults.nemesis;

import io.culver.standalone.whole.ProcessHost;
import io.culver.testkit.transcript.CoveringTranscripts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;

/** Plays transcripts at a front end whose version is not that of the mailbox nodes. */
record MixedTranscripts(Path release, UpgradedCluster cluster) {
    private static final Path TRANSCRIPTS = Path.of("../frontend-imap/src/test/transcripts");

    Stream<DynamicTest> atNewFrontEnd(ClusterProcess frontend) throws IOException {
        return play(TRANSCRIPTS, frontend);
    }

    Stream<DynamicTest> atEarlierFrontEnd(ClusterProcess frontend) throws IOException {
        return play(release.resolve("transcripts"), frontend);
    }

    private Stream<DynamicTest> play(Path transcripts, ClusterProcess frontend) throws IOException {
        var host = new ProcessHost(cluster.mailboxes.getFirst().data(), frontend.port());
        return CoveringTranscripts.in(transcripts, host)
                .filter(it -> isCommon(it.getDisplayName()));
    }

    /** Whether the release has the transcript, too. */
    private boolean isCommon(String transcript) {
        return Files.exists(release.resolve("transcripts").resolve(transcript));
    }
}
