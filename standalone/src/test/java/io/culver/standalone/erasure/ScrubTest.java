package io.culver.standalone.erasure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.storage.embedded.ColumnFamily;
import io.culver.storage.embedded.Database;
import io.culver.storage.embedded.EmbeddedConfig;
import io.culver.storage.embedded.Recovery;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Dead rows leave all files of an embedded store that stays open, and gets no further writes. */
class ScrubTest {
    private static final Instant FIRST = Instant.parse("2026-01-01T00:00:00Z");
    private static final Duration WEEK = Duration.ofDays(7);
    private static final List<String> DEAD =
            List.of(
                    "firstkey",
                    "deletedvalue",
                    "oldvalue",
                    "rangekey",
                    "rangevalue",
                    "loggedvalue");

    @TempDir private Path data;

    private Database open() {
        return new Recovery(data).open(EmbeddedConfig.in(data));
    }

    private static byte[] octets(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** Large enough for a blob file, in the families that have them. */
    private static void put(Database database, String key, String word) {
        for (ColumnFamily family : ColumnFamily.values()) {
            database.write(it -> it.put(family, octets(key), octets(word + " ".repeat(40_000))));
        }
    }

    private List<Path> files(String suffix) throws IOException {
        try (Stream<Path> all = Files.list(data.resolve("rocksdb"))) {
            return all.filter(it -> it.toString().endsWith(suffix)).sorted().toList();
        }
    }

    @BeforeEach
    void fill() {
        try (Database database = open()) {
            assertFalse(database.scrub().runIfDue(FIRST));
            put(database, "firstkey", "deletedvalue");
            put(database, "kept", "keptvalue");
            put(database, "overwritten", "oldvalue");
            put(database, "rangekey", "rangevalue");
        }
    }

    @Test
    void deadKeysAndValuesGoAfterAWeek() throws IOException {
        try (Database database = open()) {
            put(database, "overwritten", "loggedvalue");
            put(database, "overwritten", "newvalue");
            for (ColumnFamily family : ColumnFamily.values()) {
                database.write(it -> it.delete(family, octets("firstkey")));
                database.write(
                        it -> it.deleteRange(family, octets("rangekey"), octets("rangekeyz")));
            }
            assertFalse(database.scrub().runIfDue(FIRST.plus(WEEK).minusSeconds(1)));
            assertEquals(List.of(), new Traces().words(DEAD).inFiles(data).missing());

            assertTrue(database.scrub().runIfDue(FIRST.plus(WEEK)));
            assertEquals(Map.of(), new Traces().words(DEAD).inFiles(data).places());
            assertEquals(
                    List.of(), new Traces().words("keptvalue", "newvalue").inFiles(data).missing());
        }
        try (Database database = open()) {
            assertFalse(new Recovery(data).exist(), "no change counts as lost");
            assertFalse(database.scrub().runIfDue(FIRST.plus(WEEK).plusSeconds(1)));
            assertTrue(database.get(ColumnFamily.CHUNK, octets("kept")).isPresent());
        }
    }

    @Test
    void filesWithoutDeadRowsStay() throws IOException {
        try (Database database = open()) {
            List<Path> blobs = files(".blob");
            assertTrue(database.scrub().runIfDue(FIRST.plus(WEEK)));
            List<Path> tables = files(".sst");
            assertTrue(database.scrub().runIfDue(FIRST.plus(WEEK).plus(WEEK)));
            assertEquals(blobs, files(".blob"));
            // A scrub writes to one family itself.
            assertEquals(
                    ColumnFamily.values().length - 1,
                    tables.stream().filter(Files::exists).count());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {".sst", ".blob"})
    void aDamagedFileStopsTheScrubAndNotTheStore(String kind) throws IOException {
        Path file = files(kind).getFirst();
        byte[] octets = Files.readAllBytes(file);
        octets[80] ^= 1;
        Files.write(file, octets);
        try (Database database = open()) {
            put(database, "overwritten", "newvalue");
            var failure =
                    assertThrows(
                            MailException.class, () -> database.scrub().runIfDue(FIRST.plus(WEEK)));
            assertEquals(MailError.CORRUPTION, failure.error());
            put(database, "later", "accepted");
        }
    }
}
