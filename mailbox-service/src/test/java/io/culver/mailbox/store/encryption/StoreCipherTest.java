package io.culver.mailbox.store.encryption;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.store.Registry;
import io.culver.mailbox.store.Encryption;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.KeyChain;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.model.AccountId;
import io.culver.model.BlobId;
import io.culver.model.Cause;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.storage.codec.MasterKeys;
import io.culver.testkit.ManualClock;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** Values that are damaged, moved, or without their key. */
class StoreCipherTest {
    private static final AccountId ADA = new AccountId(new UUID(1, 1));
    private static final AccountId BOB = new AccountId(new UUID(2, 2));
    private static final BlobId BLOB = new BlobId(new UUID(3, 3));
    private static final Place PLACE = Place.ofChunk(ADA, BLOB, 0);
    private static final byte[] TEXT = "\0Subject: plum\r\n".repeat(20).getBytes(US_ASCII);

    private final ManualClock clock = new ManualClock();
    private final List<String> file = new ArrayList<>(List.of(EncryptedStores.key(1)));
    private final Store below = MemoryStore.open();
    private final Registry registry = below.accounts().registry();
    private final KeyChain chain =
            KeyChain.of(EncryptedStores.file(file).fingerprints().getFirst(), Instant.EPOCH);

    /** Of a node that has just started. */
    private StoreCipher newCipher() {
        var config =
                new EncryptionConfig(
                        new MasterKeys(() -> EncryptedStores.file(file)),
                        List.of(),
                        Duration.ofHours(1),
                        clock,
                        new SecureRandom());
        return new StoreCipher(config, registry, below.accountLog(), below.snapshots(), () -> {});
    }

    private void enable() {
        var _ = new KeyRows(registry, MasterKeys.NONE, new SecureRandom()).begin(chain);
    }

    private byte[] encrypted() {
        enable();
        StoreCipher cipher = newCipher();
        var log = cipher.above(below).accountLog();
        Stream.of(ADA, BOB).forEach(it -> log.create(it, Head.EMPTY));
        return cipher.encrypt(PLACE, TEXT);
    }

    private static void assertOutage(Executable call) {
        MailException failure = assertThrows(MailException.class, call);
        assertEquals(MailError.UNAVAILABLE, failure.error());
        assertTrue(failure.has(Cause.MISSING_KEY));
    }

    @Test
    void anotherNodeGetsTheSameOctets() {
        byte[] stored = encrypted();
        assertFalse(new String(stored, US_ASCII).contains("plum"));
        assertArrayEquals(TEXT, newCipher().decrypt(PLACE, stored));
    }

    @Test
    void aFlippedBitOrAnotherAddressIsLeftToTheReadersOfDamage() {
        byte[] stored = encrypted();
        StoreCipher cipher = newCipher();
        assertSame(stored, cipher.decrypt(Place.ofChunk(ADA, BLOB, 1), stored));
        for (int bit = 0; bit < Byte.SIZE * stored.length; bit++) {
            byte[] damaged = stored.clone();
            damaged[bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));
            assertSame(damaged, cipher.decrypt(PLACE, damaged));
        }
    }

    @Test
    void theValueOfAnotherAccountIsNeverDecrypted() {
        byte[] stored = encrypted();
        assertOutage(() -> newCipher().decrypt(Place.ofChunk(BOB, BLOB, 0), stored));
    }

    @Test
    void aMissingMasterKeyIsNamedUntilItIsBack() {
        byte[] stored = encrypted();
        file.set(0, EncryptedStores.key(2));
        StoreCipher cipher = newCipher();
        Encryption layer = cipher.above(below).encryption().orElseThrow();

        assertOutage(() -> cipher.decrypt(PLACE, stored));
        assertOutage(() -> cipher.encrypt(PLACE, TEXT));
        assertEquals(List.of(MasterKeys.SETTING + " " + chain.active()), layer.missingKeys());

        file.add(EncryptedStores.key(1));
        assertArrayEquals(TEXT, cipher.decrypt(PLACE, stored));
        assertEquals(List.of(), layer.missingKeys());
    }

    @Test
    void aNodeWithoutAnyKeyReportsNoDamage() {
        byte[] stored = encrypted();
        file.clear();
        assertOutage(() -> newCipher().decrypt(PLACE, stored));
    }

    @Test
    void anExistingAccountStaysPlainForTheDelay() {
        below.accountLog().create(ADA, Head.EMPTY);
        enable();
        StoreCipher cipher = newCipher();
        assertTrue(cipher.above(below).encryption().orElseThrow().addKey(ADA, chain).isPresent());

        clock.advance(Duration.ofMinutes(59));
        assertSame(TEXT, cipher.encrypt(PLACE, TEXT));
        clock.advance(Duration.ofMinutes(1));
        assertTrue(ValueFormat.isEncrypted(PLACE, cipher.encrypt(PLACE, TEXT)));
    }

    @Test
    void theDictionaryIsAStoredFormat() {
        var crc = new CRC32C();
        crc.update(Compression.DICTIONARY);
        assertEquals(95_713_361, crc.getValue());
    }
}
