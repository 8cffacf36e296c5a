package io.culver.standalone.config;

import io.micronaut.context.annotation.Property;
import jakarta.inject.Singleton;
import java.time.Duration;

/** The settings of the search service: {@code culver.search}. */
@Singleton
public record SearchSettings(
        @Property(name = "culver.search.address") String address,
        @Property(name = "culver.search.port") int port,
        @Property(name = "culver.search.name") String name,
        @Property(name = "culver.search.target") String target,
        @Property(name = "culver.search.attachments") boolean attachments,
        @Property(name = "culver.search.allow-unconfined-workers") boolean allowUnconfinedWorkers,
        @Property(name = "culver.search.memory-directory") String memoryDirectory,
        @Property(name = "culver.search.indexing") String indexing,
        @Property(name = "culver.search.open-indexes") int openIndexes,
        @Property(name = "culver.search.copies") String copies,
        @Property(name = "culver.search.copy-messages") int copyMessages,
        @Property(name = "culver.search.copy-delay") Duration copyDelay,
        @Property(name = "culver.search.copy-mebibytes-per-second") int copyMebibytesPerSecond,
        @Property(name = "culver.search.renewal-mebibytes-per-second")
                int renewalMebibytesPerSecond) {}
