package io.culver.standalone.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.standalone.Commands;
import io.culver.standalone.erasure.Traces;
import io.culver.testkit.cassandra.CassandraNode;
import io.culver.testkit.cassandra.CassandraProcess;
import io.culver.testkit.cassandra.CommitLogSync;
import io.culver.testkit.cassandra.NodeSetting;
import io.culver.testkit.cassandra.OperatorPrograms;
import io.culver.testkit.proof.Proof;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;

/**
 * Marker words in the rows, in a backup, and in the commit log, which has each value that an
 * SSTable can get.
 */
@Proof
class HiddenWordsOnCassandraIT extends HiddenWordsContract {
    private static final NodeSetting NODE =
            new NodeSetting(CommitLogSync.BATCH, Map.of(), NodeSetting.BRIEF).managed(List.of());

    private final CassandraProcess node = CassandraNode.ring(1, _ -> NODE).getFirst();

    @AfterEach
    void stop() {
        node.close();
    }

    @Override
    Map<String, Object> storeSettings(String site) {
        return Map.of(
                "culver.store",
                "cassandra",
                "culver.cassandra.contact-points",
                node.address() + ":" + node.contactPoint().getPort(),
                "culver.cassandra.keyspace",
                site,
                "culver.cassandra.replication-factor",
                1);
    }

    @Override
    Traces inStore(Traces traces, String site) throws IOException {
        Path log = node.directory().resolve("commitlog");
        assertEquals(List.of(), new Traces().words(MarkedAccount.DOMAIN).inFiles(log).missing());
        // Before the backup, whose flush lets Cassandra delete and compact files.
        var _ =
                traces.inKeyspace(node, site)
                        .inFiles(log)
                        .inFiles(node.directory().resolve("data").resolve(site));
        Path backup = backUp(site);
        assertTablesShow(site.equals("plain") ? WORDS : List.of(MarkedAccount.NAME), backup);
        return traces.inFiles(backup);
    }

    private Path backUp(String site) throws IOException {
        var programs = new OperatorPrograms(folder);
        programs.reach(List.of(node));
        List<String> settings =
                storeSettings(site).entrySet().stream()
                        .map(it -> it.getKey() + ": " + it.getValue())
                        .toList();
        Path backup = folder.resolve(site + "-backup");
        Commands.output(
                0,
                "backup",
                "--config=" + Files.write(folder.resolve(site + ".yml"), settings),
                "--on=" + programs.bin() + "/ssh {}",
                backup.toString());
        return backup;
    }

    /** The control: the search finds what is plain in the decompressed SSTables. */
    private static void assertTablesShow(List<String> words, Path backup) throws IOException {
        Traces found = new Traces().words(words).inFiles(backup);
        assertEquals(List.of(), found.missing());
        found.places()
                .forEach((word, places) ->
                        assertTrue(
                                places.stream().anyMatch(it -> it.startsWith("table ")),
                                word + " in " + places));
    }
}
