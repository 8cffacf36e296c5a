package io.culver.standalone.config;

import io.micronaut.context.annotation.Property;
import jakarta.inject.Singleton;

/** The HTTP server for health checks and metrics. */
@Singleton
public record ManagementSettings(
        @Property(name = "culver.management.enabled") boolean enabled,
        @Property(name = "culver.management.address") String address,
        @Property(name = "culver.management.port") int port,
        @Property(name = "culver.management.expected-processes") String expectedProcesses) {}
