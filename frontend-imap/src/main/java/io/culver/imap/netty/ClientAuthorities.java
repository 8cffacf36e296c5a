package io.culver.imap.netty;

import io.culver.proto.trust.ChainTrust;
import java.security.cert.X509Certificate;
import java.util.List;

/**
 * The authorities that clients learn when they are asked for a certificate. RFC 8446 §4.2.4
 *
 * <p>TLS accepts any certificate here, as a client whose certificate has ended can still log in by
 * password. The mailbox service checks certificates when clients log in with them.
 */
final class ClientAuthorities extends ChainTrust {

    private final X509Certificate[] authorities;

    ClientAuthorities(List<X509Certificate> authorities) {
        this.authorities = authorities.toArray(X509Certificate[]::new);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return authorities.clone();
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) {}

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) {
        throw new IllegalStateException("this is a server");
    }
}
