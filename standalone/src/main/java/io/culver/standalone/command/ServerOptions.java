package io.culver.standalone.command;

import io.culver.standalone.config.EnvironmentVariables;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that {@code demo} and {@code serve} share. Most set a key of {@code culver.yml}. */
final class ServerOptions {
    // Picocli passes null for options that are not given; then the key keeps its value.
    @Option(
            names = "--data",
            paramLabel = "DIR",
            description =
                    "The directory for the embedded store, search indexes and the administration"
                            + " token.")
    @Nullable Path data;

    @Option(names = "--address", paramLabel = "ADDRESS", description = "The address to listen on.")
    @Nullable String address;

    @Option(
            names = "--port",
            paramLabel = "N",
            description = "The port for IMAP with STARTTLS; 0 picks a free one.")
    @Nullable Integer port;

    @Option(
            names = "--tls-port",
            paramLabel = "N",
            description = "The port for IMAP over TLS; 0 picks a free one.")
    @Nullable Integer tlsPort;

    @Option(
            names = "--pop3-port",
            paramLabel = "N",
            description = "Serves POP3 with STLS on this port; 0 picks a free one.")
    @Nullable Integer pop3Port;

    @Option(
            names = "--pop3-tls-port",
            paramLabel = "N",
            description = "Serves POP3 over TLS on this port; 0 picks a free one.")
    @Nullable Integer pop3TlsPort;

    @Option(
            names = "--lmtp-port",
            paramLabel = "N",
            description = "Takes mail from an MTA by LMTP on this port; 0 picks a free one.")
    @Nullable Integer lmtpPort;

    @Option(
            names = "--auth-port",
            paramLabel = "N",
            description =
                    "Checks the logins at an MTA on this port, as Dovecot does; 0 picks a free one.")
    @Nullable Integer authPort;

    @Option(
            names = "--lookup-port",
            paramLabel = "N",
            description = "Answers Postfix' lookups of addresses on this port; 0 picks a free one.")
    @Nullable Integer lookupPort;

    @Option(
            names = "--sieve-port",
            paramLabel = "N",
            description =
                    "Lets mail clients manage Sieve scripts by ManageSieve on this port; 0 picks a"
                            + " free one.")
    @Nullable Integer sievePort;

    @Option(
            names = "--http-port",
            paramLabel = "N",
            description = "Serves the HTTP API and the console on this port; 0 picks a free one.")
    @Nullable Integer httpPort;

    @Option(
            names = "--jmap-port",
            paramLabel = "PORT",
            description = "Serves JMAP on this port; 0 picks a free one.")
    @Nullable Integer jmapPort;

    @Option(
            names = "--site-port",
            paramLabel = "N",
            description = "Lets a standby fetch from this port; 0 picks a free one.")
    @Nullable Integer sitePort;

    @Option(
            names = "--account",
            paramLabel = "NAME",
            description = "An account to add, unless it exists.")
    @Nullable String account;

    @Option(
            names = "--password",
            paramLabel = "PASSWORD",
            description = "The password of the account to add.")
    @Nullable String password;

    @Option(
            names = "--insecure-plaintext-login",
            description = "Lets clients log in without TLS. Only for loopback addresses.")
    boolean insecurePlaintextLogin;

    /** The configuration keys that environment variables and these options set. */
    Map<String, Object> keys() {
        Map<String, Object> keys = EnvironmentVariables.keys(System.getenv());
        put(keys, "culver.data", data == null ? null : data.toString());
        put(keys, "culver.imap.address", address);
        put(keys, "culver.imap.port", port);
        put(keys, "culver.imap.tls-port", tlsPort);
        put(keys, "culver.pop3.enabled", (pop3Port == null && pop3TlsPort == null) ? null : true);
        put(keys, "culver.pop3.port", pop3Port);
        put(keys, "culver.pop3.tls-port", pop3TlsPort);
        put(keys, "culver.lmtp.enabled", lmtpPort == null ? null : true);
        put(keys, "culver.lmtp.port", lmtpPort);
        put(keys, "culver.auth.enabled", authPort == null ? null : true);
        put(keys, "culver.auth.port", authPort);
        put(keys, "culver.lookup.enabled", lookupPort == null ? null : true);
        put(keys, "culver.lookup.port", lookupPort);
        put(keys, "culver.sieve.enabled", sievePort == null ? null : true);
        put(keys, "culver.sieve.port", sievePort);
        put(keys, "culver.http.enabled", httpPort == null ? null : true);
        put(keys, "culver.http.port", httpPort);
        put(keys, "culver.jmap.enabled", jmapPort == null ? null : true);
        put(keys, "culver.jmap.port", jmapPort);
        put(keys, "culver.site.port", sitePort);
        put(keys, "culver.imap.insecure-plaintext-login", insecurePlaintextLogin ? true : null);
        return keys;
    }

    static void put(Map<String, Object> keys, String key, @Nullable Object value) {
        if (value != null) {
            keys.put(key, value);
        }
    }
}
