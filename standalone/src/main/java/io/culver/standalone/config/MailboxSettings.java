package io.culver.standalone.config;

import io.micronaut.context.annotation.Property;
import jakarta.inject.Singleton;
import java.time.Duration;

/** The mailbox service. */
@Singleton
public record MailboxSettings(
        @Property(name = "culver.mailbox.address") String address,
        @Property(name = "culver.mailbox.port") int port,
        @Property(name = "culver.mailbox.target") String target,
        @Property(name = "culver.mailbox.retention") Duration retention,
        @Property(name = "culver.mailbox.index-purge") Duration indexPurge,
        @Property(name = "culver.mailbox.swept-accounts-per-second") int sweptAccountsPerSecond,
        @Property(name = "culver.mailbox.scanned-messages") int scannedMessages,
        @Property(name = "culver.mailbox.account-heap-percent") int accountHeapPercent,
        @Property(name = "culver.mailbox.credential-keys") String credentialKeys,
        @Property(name = "culver.mailbox.country-database") String countryDatabase,
        @Property(name = "culver.mailbox.attachment-keyword") boolean attachmentKeyword) {
    /** Whether the target is a list, or a name for all addresses of a service. */
    public boolean namesSeveralNodes() {
        return target.contains(",") || target.contains(":///");
    }
}
