package io.culver.imap.netty;

import java.nio.file.Path;
import java.util.Optional;

/**
 * The files with the server's certificates, in PEM format, and what else TLS needs.
 *
 * @param chain the certificate chain, beginning with the server's own certificate
 * @param key the unencrypted private key
 * @param others a directory with certificates for other server names
 * @param clientAuthority certificates of the authorities that issue client certificates; if absent,
 *     clients are not asked for any
 * @param exportsKeys whether logins can be bound to a TLS session by a key that it exports. Java's
 *     own TLS can export keys; Netty's OpenSSL cannot. RFC 9266 §2
 * @param needsForwardSecrecy whether ciphers without forward secrecy are refused. RFC 9325 §4.1
 */
public record TlsFiles(
        Path chain,
        Path key,
        Optional<Path> others,
        Optional<Path> clientAuthority,
        boolean exportsKeys,
        boolean needsForwardSecrecy) {

    /** Clients are not asked for certificates. */
    public TlsFiles(Path chain, Path key, Optional<Path> others) {
        this(chain, key, others, Optional.empty(), false, false);
    }

    /** Also asks clients for certificates of these authorities. */
    public TlsFiles withClientAuthority(Path file) {
        return new TlsFiles(
                chain, key, others, Optional.of(file), exportsKeys, needsForwardSecrecy);
    }

    /** Also lets TLS sessions export keys. */
    public TlsFiles withExportedKeys() {
        return new TlsFiles(chain, key, others, clientAuthority, true, needsForwardSecrecy);
    }

    /** The same, with or without ciphers that lack forward secrecy. */
    public TlsFiles withForwardSecrecy(boolean isNeeded) {
        return new TlsFiles(chain, key, others, clientAuthority, exportsKeys, isNeeded);
    }
}
