package io.culver.standalone.config;

import io.micronaut.context.annotation.Property;
import jakarta.inject.Singleton;

/** How the role lmtp runs Sieve scripts. */
@Singleton
public record FilterSettings(
        @Property(name = "culver.sieve.before") String before,
        @Property(name = "culver.sieve.after") String after,
        @Property(name = "culver.sieve.redirect-sender") String redirectSender,
        @Property(name = "culver.sieve.notifications") int notifications,
        @Property(name = "culver.sieve.spam-header") String spamHeader,
        @Property(name = "culver.sieve.spam-score-max") double spamScoreMax,
        @Property(name = "culver.sieve.virus-header") String virusHeader) {}
