package io.culver.testkit.fuzz;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Runs a fuzz target with its seeds and with mutations of them. The inputs are the same in every
 * build.
 */
public final class FuzzSeeds {
    private static final Path SEEDS = Path.of("src/test/fuzz");
    private static final long SEED = 20_261_123;

    /** Of the mutations, for {@link SlowInputs}. */
    private static final int STRETCHED_ONE_IN = 30;

    private FuzzSeeds() {}

    /**
     * Runs a target with each seed, and with {@code mutations} mutations of each.
     *
     * @param folder the folder of the target's seeds, below {@code src/test/fuzz}
     * @throws AssertionError if the target fails; the text has the input
     */
    public static void run(String folder, int mutations, Consumer<byte[]> target)
            throws IOException {
        List<Path> seeds = seeds(folder);
        if (seeds.isEmpty()) {
            throw new AssertionError("no seeds in " + folder);
        }
        var random = new SplittableRandom(SEED);
        for (Path file : seeds) {
            byte[] seed = Files.readAllBytes(file);
            run(target, seed, file);
            for (int i = 0; i < mutations; i++) {
                byte[] input = mutated(seed, random);
                run(target, input, file);
                if (i % STRETCHED_ONE_IN == 0) {
                    run(it -> SlowInputs.check(it, target), input, file);
                }
            }
        }
    }

    private static List<Path> seeds(String folder) throws IOException {
        try (Stream<Path> files = Files.list(SEEDS.resolve(folder))) {
            return files.sorted().toList();
        }
    }

    private static void run(Consumer<byte[]> target, byte[] octets, Path seed) {
        try {
            target.accept(octets);
        } catch (RuntimeException | AssertionError e) {
            String input = new String(octets, ISO_8859_1);
            throw new AssertionError(seed + " became " + input, e);
        }
    }

    /** Changes, removes or repeats some octets. */
    private static byte[] mutated(byte[] seed, SplittableRandom random) {
        byte[] octets = seed.clone();
        int changes = 1 + random.nextInt(4);
        for (int i = 0; i < changes && octets.length > 0; i++) {
            int at = random.nextInt(octets.length);
            int length = random.nextInt(Math.min(16, octets.length - at) + 1);
            switch (random.nextInt(3)) {
                case 0 -> octets[at] = (byte) random.nextInt(0x100);
                case 1 -> octets = spliced(octets, at, at + length);
                default -> octets = spliced(octets, at + length, at);
            }
        }
        return octets;
    }

    /** Joins the octets before {@code end} and those from {@code start} on. */
    private static byte[] spliced(byte[] octets, int end, int start) {
        byte[] spliced = Arrays.copyOf(octets, end + octets.length - start);
        System.arraycopy(octets, start, spliced, end, octets.length - start);
        return spliced;
    }
}
