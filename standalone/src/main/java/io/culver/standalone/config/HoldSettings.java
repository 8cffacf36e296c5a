package io.culver.standalone.config;

import io.micronaut.context.annotation.Property;
import jakarta.inject.Singleton;

/** The settings of legal holds. */
@Singleton
public record HoldSettings(@Property(name = "culver.holds.four-eyes") boolean fourEyes) {}
