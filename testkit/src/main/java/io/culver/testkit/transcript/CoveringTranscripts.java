package io.culver.testkit.transcript;

import io.culver.testkit.proof.NewSeeds;
import io.culver.testkit.proof.ProofSize;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;

/**
 * The transcripts that a small proof plays on a cluster: those that together use as much of the
 * gRPC contract as all do, and a sample of the others, which changes with the seed.
 */
public final class CoveringTranscripts {
    /** Written by {@code WireCover}. */
    public static final Path LIST = Path.of("../frontend-imap/src/test/wire-cover.txt");

    /** Earlier releases lack some of the listed transcripts, and so get a larger sample. */
    private static final int PLAYED = 65;

    private CoveringTranscripts() {}

    /** As {@link Transcripts#in(Path, TranscriptHost)}. A proof of full size gets all. */
    public static Stream<DynamicTest> in(Path folder, TranscriptHost host) throws IOException {
        List<String> covering = Files.readAllLines(LIST);
        List<DynamicTest> tests = new ArrayList<>(Transcripts.in(folder, host).toList());
        Collections.shuffle(tests, new SplittableRandom(NewSeeds.FIRST));
        tests.sort(Comparator.comparing(it -> !covering.contains(it.getDisplayName())));
        return tests.stream().limit(ProofSize.of(Math.max(PLAYED, covering.size()), tests.size()));
    }
}
