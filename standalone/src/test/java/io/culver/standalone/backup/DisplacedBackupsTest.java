package io.culver.standalone.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.node.feature.backup.DeletionsMeanwhile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What may delete, or be taken for, a good backup. */
class DisplacedBackupsTest {
    private static final long GIBIBYTE = 1L << 30;

    @TempDir Path folder;
    private final List<String> said = new ArrayList<>();
    private final Plan plan =
            new Plan(
                    UUID.randomUUID(),
                    "mail",
                    "",
                    "culver",
                    0,
                    List.of(),
                    Map.of("login", UUID.randomUUID()),
                    List.of());

    private SharedStorage storage() {
        return new SharedStorage(
                folder,
                new Progress() {
                    @Override
                    public void step(String text) {
                        said.add(text);
                    }

                    @Override
                    public void meanwhile(String text) {}
                });
    }

    private static Instant day(int day) {
        return Instant.EPOCH.plus(Duration.ofDays(day));
    }

    private Path begin(int day) throws IOException {
        Files.createDirectories(folder.resolve(SharedStorage.FILES));
        Path backup = Files.createDirectory(storage().next(day(day)));
        storage().makeNewest(backup);
        return backup;
    }

    @CanIgnoreReturnValue
    private Path beginAndRun(int day) throws IOException {
        Path backup = begin(day);
        Files.createFile(backup.resolve(SharedStorage.RUNNING));
        return backup;
    }

    /** As 0.6 writes it, without the id of its store. */
    private Path backUp(int day, long accounts, long octets) throws IOException {
        Path backup = begin(day);
        Map<String, Manifest.Copy> copies =
                octets == 0 ? Map.of() : Map.of("node", new Manifest.Copy("", octets));
        Manifest.of(plan, copies, new DeletionsMeanwhile(Set.of(), List.of()))
                .shared()
                .writeTo(backup);
        AccountCount.write(backup, accounts);
        return backup;
    }

    @ParameterizedTest
    @CsvSource({"100, 0", "1, 1"})
    void theLastBackupWithFarMoreMailStaysUntilTheOperatorSaysSo(long accounts, long gibibytes)
            throws IOException {
        Path older = backUp(1, accounts, gibibytes * GIBIBYTE);
        Path last = backUp(2, accounts, gibibytes * GIBIBYTE);
        Path small = backUp(3, 1, 0);
        Path newest = backUp(4, 1, 0);

        storage().keep(1, false, day(4));
        assertEquals(
                List.of(last, newest),
                Stream.of(older, last, small, newest).filter(Files::exists).toList());
        assertTrue(said.getFirst().contains("--delete-larger"), said::toString);
        String refusal = assertThrows(BackupException.class, storage()::newestOrItself).toString();
        assertTrue(refusal.contains(last.toString()), refusal);

        storage().keep(1, true, day(4));
        assertFalse(Files.exists(last));
        assertEquals(newest, storage().newestOrItself());
    }

    /** The clock is ahead once, is behind once, jumps about, or stands still. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "10 400 11 12 13 14",
                "400 401 1 402 403 404",
                "5 900 400 6 901 1 400 900 7",
                "9 8 7 6 5",
                "7 7 7 7 7"
            })
    void theBackupsThatWereTakenLastStayWhateverTheClockShowed(String days) throws IOException {
        List<Path> taken = new ArrayList<>();
        for (String text : days.split(" ", -1)) {
            int day = Integer.parseInt(text);
            taken.addFirst(backUp(day, 1, 0));
            storage().keep(3, false, day(day));

            assertEquals(taken.getFirst(), storage().newestOrItself());
            assertEquals(
                    taken.stream().limit(3).toList(),
                    taken.stream().filter(Files::exists).distinct().toList());
        }
    }

    @Test
    void aWrongClockDeletesNoRunningBackupAndKeepsNoKilledOne() throws IOException {
        Path killed = beginAndRun(400);
        backUp(1, 1, 0);
        storage().keep(1, false, day(1));
        assertFalse(Files.exists(killed));

        Path running = beginAndRun(2);
        beginAndRun(3);
        storage().keep(1, false, day(400));
        assertTrue(Files.exists(running));
    }

    /** A Cassandra that derives the ids of tables from a counter gives two clusters the same. */
    @Test
    void theRandomIdDecidesWhereABackupHasOne() throws IOException {
        UUID store = UUID.randomUUID();
        backUp(1, 1, 0);
        storage().requireSameStore(plan, store);
        StoreIdFile.write(backUp(2, 1, 0), store);

        storage().requireSameStore(plan, store);
        assertThrows(
                BackupException.class, () -> storage().requireSameStore(plan, UUID.randomUUID()));
    }
}
