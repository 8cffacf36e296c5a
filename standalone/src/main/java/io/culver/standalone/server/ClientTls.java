package io.culver.standalone.server;

import io.culver.imap.netty.CertificateFiles;
import io.culver.imap.netty.CertifiedKey;
import io.culver.standalone.server.netty.Authorities;
import io.grpc.util.AdvancedTlsX509KeyManager;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The certificates for connections to Cassandra or the relay. The files are read again when they
 * have changed; if new ones cannot be used, the previous certificates stay, and each connection
 * tries them again.
 */
final class ClientTls implements Supplier<SSLContext> {
    private static final Logger log = LoggerFactory.getLogger(ClientTls.class);

    private final Path authority;
    private final Optional<CertificateFiles> own;
    private String version;
    private String failure = "";
    private SSLContext current;

    /**
     * Reads the files.
     *
     * @param authority the file of the authorities that issued the servers' certificates
     * @param own the certificate of this process, if the server requires one
     * @throws IOException if a file cannot be used; its message says why, and names it
     */
    ClientTls(Path authority, Optional<CertificateFiles> own) throws IOException {
        this.authority = authority;
        this.own = own;
        this.version = version(); // before reading: later changes are noticed
        this.current = read();
    }

    private String version() {
        return CertificateFiles.version(authority) + own.map(CertificateFiles::version).orElse("");
    }

    private SSLContext read() throws IOException {
        TrustManager[] servers = {Authorities.read(authority)};
        try {
            var key = new AdvancedTlsX509KeyManager();
            if (own.isPresent()) {
                CertifiedKey pair = CertifiedKey.read(own.get());
                key.updateIdentityCredentials(
                        pair.chain().toArray(X509Certificate[]::new), pair.key());
            }
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(new KeyManager[] {key}, servers, null);
            return context;
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            throw new IOException("cannot use " + own.orElseThrow() + ": " + e.getMessage(), e);
        }
    }

    /** The certificates for a new connection. */
    @Override
    public synchronized SSLContext get() {
        String found = version();
        if (!found.equals(version)) {
            reload(found);
        }
        return current;
    }

    private void reload(String found) {
        try {
            current = read();
            version = found;
        } catch (IOException e) {
            if (!failure.equals(found + e.getMessage())) { // once, and not with every connection
                failure = found + e.getMessage();
                log.atWarn()
                        .addKeyValue("reason", e.getMessage())
                        .log("New certificate files cannot be used and are ignored");
            }
        }
    }
}
