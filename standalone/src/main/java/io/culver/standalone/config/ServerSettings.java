package io.culver.standalone.config;

import io.micronaut.context.annotation.Property;
import jakarta.inject.Singleton;

/** The role of a process, where it stores its data, and which networks are private. */
@Singleton
public record ServerSettings(
        @Property(name = "culver.role") String role,
        @Property(name = "culver.store") String store,
        @Property(name = "culver.data") String data,
        @Property(name = "culver.warm-up") boolean warmUp,
        @Property(name = "culver.private-networks") String privateNetworks) {}
