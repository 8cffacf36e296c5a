package io.culver.standalone.config;

import io.micronaut.context.annotation.Property;
import jakarta.inject.Singleton;

/** The server that checks the logins of an MTA's users. */
@Singleton
public record AuthSettings(
        @Property(name = "culver.auth.enabled") boolean enabled,
        @Property(name = "culver.auth.address") String address,
        @Property(name = "culver.auth.port") int port,
        @Property(name = "culver.auth.socket") String socket) {}
