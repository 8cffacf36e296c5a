package io.culver.testkit.transcript;

import io.culver.testkit.proof.NewSeeds;
import io.culver.testkit.proof.ProofSize;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;

/**
 * The transcripts that a small proof plays on a cluster: those that together use as much of the
 * gRPC contract as all do, and a sample of the others, which changes with the seed.
 */
public final class CoveringTranscripts {
    /** Written by {@code WireCover}. */
    public static final Path LIST = Path.of("../frontend-imap/src/test/wire-cover.txt");

    private static final int ONE_IN = 20;

    private CoveringTranscripts() {}

    /** As {@link Transcripts#in(Path, TranscriptHost)}. A proof of full size gets all. */
    public static Stream<DynamicTest> in(Path folder, TranscriptHost host) throws IOException {
        List<String> covering = Files.readAllLines(LIST);
        return Transcripts.in(folder, host)
                .filter(it ->
                        covering.contains(it.getDisplayName()) || isSampled(it.getDisplayName()));
    }

    private static boolean isSampled(String name) {
        return ProofSize.isFull() || Math.floorMod(name.hashCode() + NewSeeds.FIRST, ONE_IN) == 0;
    }
}
