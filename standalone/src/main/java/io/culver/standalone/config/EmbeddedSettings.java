package io.culver.standalone.config;

import io.micronaut.context.annotation.Property;
import jakarta.inject.Singleton;
import java.time.Duration;

/** The embedded store, if {@code culver.store} is {@code embedded}. */
@Singleton
public record EmbeddedSettings(
        @Property(name = "culver.embedded.cache-mebibytes") int cacheMebibytes,
        @Property(name = "culver.embedded.scrub-interval") Duration scrubInterval) {}
