package io.culver.standalone.config;

import io.micronaut.context.annotation.Property;
import jakarta.inject.Singleton;
import java.time.Duration;

/** Encryption at rest. */
@Singleton
public record EncryptionSettings(
        @Property(name = "culver.mailbox.master-keys") String masterKeys,
        @Property(name = "culver.mailbox.encrypt-new-store") boolean encryptNewStore,
        @Property(name = "culver.cassandra.encryption-delay") Duration delay) {}
