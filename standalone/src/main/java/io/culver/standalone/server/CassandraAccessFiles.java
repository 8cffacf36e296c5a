package io.culver.standalone.server;

import io.culver.imap.netty.CertificateFiles;
import io.culver.model.Secret;
import io.culver.model.UncheckedIo;
import io.culver.model.privacy.PrivateNetworks;
import io.culver.standalone.config.CassandraSettings;
import io.culver.standalone.config.ConfigurationException;
import io.culver.storage.cassandra.CassandraAccess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/** Reads the login and the certificates for Cassandra from the files in the settings. */
final class CassandraAccessFiles {
    private CassandraAccessFiles() {}

    /**
     * Reads the files once, to report errors early.
     *
     * @throws ConfigurationException if a file cannot be used
     */
    static CassandraAccess access(
            CassandraSettings settings, PrivateNetworks networks, boolean mayBeUpgrading) {
        return new CassandraAccess(
                login(settings, mayBeUpgrading), tls(settings), settings.checkHosts(), networks);
    }

    private static Optional<CassandraAccess.Login> login(
            CassandraSettings settings, boolean mayBeUpgrading) {
        if (!areBoth(settings.username(), "username", settings.passwordFile(), "password-file")) {
            return Optional.empty();
        }
        Path file = Path.of(settings.passwordFile());
        try {
            var _ = password(file);
        } catch (UncheckedIOException e) {
            throw new ConfigurationException(
                    "cannot read culver.cassandra.password-file " + file, e);
        }
        return Optional.of(
                new CassandraAccess.Login(
                        settings.username(), () -> password(file), mayBeUpgrading));
    }

    /** Whether two settings are set, of which neither can be set alone. */
    private static boolean areBoth(String one, String oneKey, String other, String otherKey) {
        if (one.isEmpty() != other.isEmpty()) {
            throw new ConfigurationException(
                    "only one of culver.cassandra.%s and %s is set: set both"
                            .formatted(oneKey, otherKey));
        }
        return !one.isEmpty();
    }

    private static Secret password(Path file) {
        return UncheckedIo.get(() -> Secret.of(KeyFiles.secret(file).stripTrailing()));
    }

    private static Optional<Supplier<SSLContext>> tls(CassandraSettings settings) {
        Optional<CertificateFiles> own =
                areBoth(settings.certificate(), "certificate", settings.key(), "key")
                        ? Optional.of(
                                new CertificateFiles(
                                        Path.of(settings.certificate()), Path.of(settings.key())))
                        : Optional.empty();
        if (settings.authority().isEmpty()) {
            if (own.isPresent()) {
                throw new ConfigurationException(
                        "culver.cassandra.certificate is set without TLS: set"
                                + " culver.cassandra.authority, too");
            }
            return Optional.empty();
        }
        try {
            return Optional.of(new ClientTls(Path.of(settings.authority()), own));
        } catch (IOException e) {
            throw new ConfigurationException("culver.cassandra: " + e.getMessage(), e);
        }
    }
}
