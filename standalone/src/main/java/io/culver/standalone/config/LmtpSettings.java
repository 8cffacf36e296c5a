package io.culver.standalone.config;

import io.micronaut.context.annotation.Property;
import jakarta.inject.Singleton;

/** The LMTP server, which takes mail from MTAs. */
@Singleton
public record LmtpSettings(
        @Property(name = "culver.lmtp.enabled") boolean enabled,
        @Property(name = "culver.lmtp.address") String address,
        @Property(name = "culver.lmtp.port") int port,
        @Property(name = "culver.lmtp.socket") String socket,
        @Property(name = "culver.lmtp.proxy-protocol-from") String proxyProtocolFrom,
        @Property(name = "culver.lmtp.tls-ended-by") String tlsEndedBy,
        @Property(name = "culver.lmtp.xclient-from") String xclientFrom,
        @Property(name = "culver.lmtp.reject-over-quota") boolean rejectOverQuota,
        @Property(name = "culver.lmtp.relay") String relay,
        @Property(name = "culver.lmtp.relay-authority") String relayAuthority) {}
