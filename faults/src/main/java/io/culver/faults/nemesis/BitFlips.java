package io.culver.faults.nemesis;

import io.culver.testkit.cassandra.CassandraProcess;
import io.culver.testkit.disk.FileDamage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/** Flips bits in files of a Cassandra node or of a search node's indexes: F28. */
final class BitFlips {
    private static final int FLIPS = 20;

    /** A flipped bit. Flipping it again restores the file. */
    private record Flip(Path file, long at, int bit) {
        static Flip anyOf(Path file, RandomGenerator random) throws IOException {
            return new Flip(file, random.nextLong(Files.size(file)), random.nextInt(Byte.SIZE));
        }

        /** Flips the bit, unless the file has been deleted since. */
        void make() throws IOException {
            if (Files.exists(file)) {
                FileDamage.flip(file, at, bit);
            }
        }
    }

    private BitFlips() {}

    static String anywhere(FaultContext context) throws IOException, InterruptedException {
        boolean isIndex =
                !context.cluster().searches().isEmpty() && context.random().nextInt(3) == 0;
        return isIndex ? index(context) : table(context);
    }

    /**
     * Damages a table of Cassandra. The node is restarted first, so that it writes its commit log
     * to tables.
     */
    private static String table(FaultContext context) throws IOException, InterruptedException {
        CassandraProcess node = context.any(context.cluster().cassandras());
        node.kill();
        node.restart();
        node.kill();
        Path data = node.directory().resolve("data").resolve(StormCluster.KEYSPACE);
        List<Flip> flips = flip(context, data, file -> file.toString().endsWith("-Data.db"));
        node.launch();
        try {
            context.sleep();
        } finally {
            node.kill();
            for (Flip flip : flips) {
                flip.make();
            }
            node.restart();
        }
        return context.cluster().name(node) + description(data, flips);
    }

    /** Damages a search index. Nothing is restored: the search node rebuilds a damaged index. */
    private static String index(FaultContext context) throws IOException, InterruptedException {
        ClusterProcess search = context.any(context.cluster().searches());
        search.kill();
        Path data = search.data();
        List<Flip> flips = flip(context, data, file -> true);
        search.restart();
        context.sleep();
        return search.name() + description(data, flips);
    }

    private static String description(Path folder, List<Flip> flips) {
        return flips.isEmpty()
                ? ", nothing to damage"
                : ", " + folder.relativize(flips.getFirst().file());
    }

    /** Flips a few bits of one file: a damaged disk seldom affects two. */
    private static List<Flip> flip(FaultContext context, Path folder, Predicate<Path> isSought)
            throws IOException {
        List<Path> files = FileDamage.filesIn(folder).stream().filter(isSought).toList();
        List<Flip> flips = new ArrayList<>();
        if (!files.isEmpty()) {
            Path file = context.any(files);
            for (int i = 0; i < FLIPS; i++) {
                Flip flip = Flip.anyOf(file, context.random());
                flip.make();
                flips.add(flip);
            }
        }
        return flips;
    }
}
