package io.culver.standalone.config;

import io.micronaut.context.annotation.Property;
import jakarta.inject.Singleton;

/** The server that answers an MTA's lookups of addresses. */
@Singleton
public record LookupSettings(
        @Property(name = "culver.lookup.enabled") boolean enabled,
        @Property(name = "culver.lookup.address") String address,
        @Property(name = "culver.lookup.port") int port,
        @Property(name = "culver.lookup.socket") String socket) {}
