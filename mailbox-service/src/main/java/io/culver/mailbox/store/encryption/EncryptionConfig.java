package io.culver.mailbox.store.encryption;

import io.culver.storage.catalogue.Section;
import io.culver.storage.codec.MasterKeys;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * What a store needs to encrypt and decrypt.
 *
 * @param sections of the registry; only those with a key matter
 * @param delay until the new key of an existing account is used: a backup that runs must not get a
 *     value without its key
 * @param random must be cryptographically secure
 */
public record EncryptionConfig(
        MasterKeys keys,
        List<Section> sections,
        Duration delay,
        Clock clock,
        RandomGenerator random) {
    /** For a store that is plain, or of which only names and figures are read. */
    public static final EncryptionConfig NONE =
            new EncryptionConfig(
                    MasterKeys.NONE,
                    List.of(),
                    Duration.ZERO,
                    Clock.fixed(Instant.EPOCH, ZoneOffset.UTC),
                    new SecureRandom());

    public EncryptionConfig {
        sections = sections.stream().filter(it -> it.encryption() != Section.Key.NONE).toList();
    }
}
