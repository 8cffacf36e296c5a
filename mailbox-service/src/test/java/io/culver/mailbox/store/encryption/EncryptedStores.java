package io.culver.mailbox.store.encryption;

import io.culver.mailbox.store.Encryption;
import io.culver.mailbox.store.KeyChain;
import io.culver.mailbox.store.Store;
import io.culver.storage.codec.MasterKeys;
import io.culver.storage.codec.SealingKeys;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.function.Function;

/** Stores whose new accounts are encrypted. */
public final class EncryptedStores {
    private EncryptedStores() {}

    /** The master key with this number, as a line of its file. */
    public static String key(int number) {
        return Base64.getEncoder().encodeToString(ByteBuffer.allocate(32).putInt(number).array());
    }

    /** A file with these lines. */
    public static SealingKeys file(List<String> keys) {
        return SealingKeys.parse(keys, new SecureRandom());
    }

    /** Opens a store with the master key 1, and encrypts it. */
    public static Store open(Function<EncryptionConfig, Store> opening) {
        var masters = new MasterKeys(() -> file(List.of(key(1))));
        Store store =
                opening.apply(
                        new EncryptionConfig(
                                masters,
                                List.of(),
                                Duration.ZERO,
                                Clock.systemUTC(),
                                new SecureRandom()));
        KeyChain chain =
                new KeyRows(store.accounts().registry(), masters, new SecureRandom())
                        .begin(KeyChain.of(masters.inFile().getFirst(), Instant.EPOCH));
        var _ = store.encryption().orElseThrow().addKey(Encryption.INSTALLATION, chain);
        return store;
    }
}
