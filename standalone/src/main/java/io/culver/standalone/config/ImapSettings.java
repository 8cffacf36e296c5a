package io.culver.standalone.config;

import io.micronaut.context.annotation.Property;
import jakarta.inject.Singleton;
import java.time.Duration;

/** The IMAP server of a front end. */
@Singleton
public record ImapSettings(
        @Property(name = "culver.imap.address") String address,
        @Property(name = "culver.imap.port") int port,
        @Property(name = "culver.imap.tls-port") int tlsPort,
        @Property(name = "culver.imap.certificate") String certificate,
        @Property(name = "culver.imap.key") String key,
        @Property(name = "culver.imap.certificates") String certificates,
        @Property(name = "culver.imap.forward-secrecy-only") boolean forwardSecrecyOnly,
        @Property(name = "culver.imap.insecure-plaintext-login") boolean insecurePlaintextLogin,
        @Property(name = "culver.imap.literal-plus") boolean literalPlus,
        @Property(name = "culver.imap.unauthenticate") boolean unauthenticate,
        @Property(name = "culver.imap.i18nlevel") boolean i18nLevel,
        @Property(name = "culver.imap.proxy-protocol-from") String proxyProtocolFrom,
        @Property(name = "culver.imap.tls-ended-by") String tlsEndedBy,
        @Property(name = "culver.imap.client-address-from") String clientAddressFrom,
        @Property(name = "culver.imap.drain-seconds") int drainSeconds,
        @Property(name = "culver.imap.drain-per-second") int drainPerSecond,
        @Property(name = "culver.imap.heartbeat") Duration heartbeat,
        @Property(name = "culver.imap.hidden-capabilities") String hiddenCapabilities) {}
