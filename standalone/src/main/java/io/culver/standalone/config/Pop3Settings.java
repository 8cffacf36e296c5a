package io.culver.standalone.config;

import io.micronaut.context.annotation.Property;
import jakarta.inject.Singleton;

/** The POP3 server of a front end. */
@Singleton
public record Pop3Settings(
        @Property(name = "culver.pop3.enabled") boolean enabled,
        @Property(name = "culver.pop3.port") int port,
        @Property(name = "culver.pop3.tls-port") int tlsPort,
        @Property(name = "culver.pop3.uidl-format") String uidlFormat,
        @Property(name = "culver.pop3.hide-keyword") String hideKeyword,
        @Property(name = "culver.pop3.mark-seen") boolean markSeen) {}
