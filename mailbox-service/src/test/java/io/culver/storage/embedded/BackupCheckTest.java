package io.culver.storage.embedded;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.embedded.EmbeddedStore;
import io.culver.model.AccountId;
import io.culver.model.BlobId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.storage.StoreBackup;
import io.culver.storage.UnusableStoreException;
import io.culver.testkit.disk.FileDamage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A backup is verified as it is made, and can be verified later. */
@Tag("slow")
class BackupCheckTest {
    @TempDir private Path folder;
    private Store store;
    private Path sound;

    @BeforeEach
    void backUp() throws IOException {
        store = EmbeddedStore.open(EmbeddedConfig.in(folder.resolve("store")));
        store.accountLog().create(new AccountId(new UUID(1, 1)), Head.EMPTY);
        for (int size : List.of(20_000, 100_000)) {
            byte[] octets = new byte[size];
            new SplittableRandom(size).nextBytes(octets);
            store.blobs().putUnencrypted(new BlobId(new UUID(1, size)), 0, Octets.wrap(octets));
        }
        assertEquals(StoreBackup.Disk.OF_STORE, store.backup().writeTo(folder.resolve("linked")));
        sound = FileDamage.copy(folder.resolve("linked"), folder.resolve("sound"));
    }

    @AfterEach
    void close() {
        store.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {".*\\.sst", ".*\\.blob", "MANIFEST-.*"})
    void aDamagedStoreGivesNoBackup(String name) throws IOException {
        Path file = FileDamage.last(folder.resolve("store"), name);
        FileDamage.flip(file, 40, 0);

        assertNames(file, () -> store.backup().writeTo(folder.resolve("next")));

        assertFalse(Files.exists(folder.resolve("next")));
        assertFalse(Files.exists(folder.resolve("next.part")));
    }

    @Test
    void checkingChangesNothing() throws IOException {
        List<String> before = state();

        new BackupCheck(sound).run();

        assertEquals(before, state());
    }

    private List<String> state() throws IOException {
        List<String> state = new ArrayList<>();
        try (Stream<Path> all = Files.walk(sound)) {
            for (Path it : all.sorted().toList()) {
                state.add(it + " " + Files.size(it) + " " + Files.getLastModifiedTime(it));
            }
        }
        return state;
    }

    /** Earlier releases wrote an empty mark, without checksums. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void eachFileIsNamedIfItIsChangedCutOrMissing(boolean isEarlier) throws IOException {
        if (isEarlier) {
            Files.writeString(sound.resolve(Recovery.BACKUP), "");
        }
        Executable check = new BackupCheck(sound)::run;
        for (Path file : FileDamage.filesIn(isEarlier ? DataDirectory.database(sound) : sound)) {
            if (String.valueOf(file.getFileName()).matches("OPTIONS.*|BACKUP")) {
                continue; // they have no checksum
            }
            byte[] octets = Files.readAllBytes(file);
            FileDamage.flip(file, octets.length / 2, 0);
            assertNames(file, check);
            Files.write(file, octets);
            FileDamage.setLength(file, octets.length - 1);
            assertNames(file, check);
            Files.delete(file);
            assertNames(file.toString().contains("MANIFEST") ? Path.of("MANIFEST") : file, check);
            Files.write(file, octets);
        }
        new BackupCheck(sound).run();
    }

    @Test
    void aMissingLogIsNamed() throws IOException {
        Path log = DataDirectory.numbered(DataDirectory.database(sound), ".*\\.log").getLast();
        Files.delete(log);

        assertNames(log, new BackupCheck(sound)::run);
    }

    @Test
    void anEarlierManifestThatHasLostWholeRecordsIsNamed() throws IOException {
        Files.writeString(sound.resolve(Recovery.BACKUP), "");
        Path manifest = FileDamage.last(sound, "MANIFEST-.*");
        FileDamage.setLength(manifest, Files.size(manifest) - 1);
        FileDamage.setLength(manifest, RecordFile.read(manifest, _ -> true).readable());

        assertNames(manifest, new BackupCheck(sound)::run);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void noStoreOpensOnACutManifest(boolean isEarlier) throws IOException {
        if (isEarlier) {
            Files.writeString(sound.resolve(Recovery.BACKUP), "");
        }
        Path manifest = FileDamage.last(sound, "MANIFEST-.*");
        byte[] octets = Files.readAllBytes(manifest);
        for (int length = octets.length - 1; length > 0; length -= 97) {
            FileDamage.setLength(manifest, length);
            assertThrows(
                    UnusableStoreException.class,
                    () -> EmbeddedStore.open(EmbeddedConfig.in(sound)).close());
        }

        Files.write(manifest, octets);
        try (Store restored = EmbeddedStore.open(EmbeddedConfig.in(sound))) {
            assertTrue(restored.accountLog().head(new AccountId(new UUID(1, 1))).isPresent());
        }
    }

    private static void assertNames(Path file, Executable work) {
        MailException refusal = assertThrows(MailException.class, work, file.toString());
        assertEquals(MailError.CORRUPTION, refusal.error());
        assertTrue(
                String.valueOf(refusal.getMessage()).contains(String.valueOf(file.getFileName())),
                file + ": " + refusal.getMessage());
    }
}
