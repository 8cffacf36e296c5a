package io.culver.storage.cassandra;

import com.datastax.oss.driver.api.core.metadata.EndPoint;
import com.datastax.oss.driver.api.core.ssl.ProgrammaticSslEngineFactory;
import com.datastax.oss.driver.api.core.ssl.SslEngineFactory;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;

/**
 * Encrypts connections with the certificates of this moment, which can change without a restart.
 */
final class CurrentCertificates implements SslEngineFactory {
    private final Supplier<SSLContext> tls;
    private final boolean checksHosts;

    CurrentCertificates(Supplier<SSLContext> tls, boolean checksHosts) {
        this.tls = tls;
        this.checksHosts = checksHosts;
    }

    @Override
    public SSLEngine newSslEngine(EndPoint node) {
        boolean trustsReverseLookups = false; // forged DNS could replace a node
        return new ProgrammaticSslEngineFactory(tls.get(), null, checksHosts, trustsReverseLookups)
                .newSslEngine(node);
    }

    @Override
    public void close() {}
}
