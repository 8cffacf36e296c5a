package io.culver.standalone.config;

import io.micronaut.context.annotation.Property;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Locale;
import java.util.Set;

/** Encryption at rest. */
@Singleton
public record EncryptionSettings(
        @Property(name = "culver.mailbox.master-keys") String masterKeys,
        @Property(name = "culver.mailbox.encrypt-new-store") String encryptNewStore,
        @Property(name = "culver.cassandra.encryption-delay") Duration delay) {
    /** Whether the store may stay plain although the node has master keys. */
    public boolean allowsPlain() {
        return choice().equals("false");
    }

    /** Whether a node without master keys must not start. */
    public boolean requiresKeys() {
        return choice().equals("true");
    }

    private String choice() {
        String choice = encryptNewStore.toLowerCase(Locale.ROOT);
        if (!Set.of("auto", "true", "false").contains(choice)) {
            throw new ConfigurationException(
                    "culver.mailbox.encrypt-new-store is "
                            + encryptNewStore
                            + ": give auto, true or false");
        }
        return choice;
    }
}
