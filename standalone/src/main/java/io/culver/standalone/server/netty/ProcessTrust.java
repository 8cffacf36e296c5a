package io.culver.standalone.server.netty;

import io.culver.proto.trust.ChainTrust;
import io.culver.proto.trust.ProcessName;
import io.culver.proto.trust.ProcessRole;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Set;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Accepts processes of certain roles, whose certificates the same authority has issued. Names and
 * addresses of hosts do not matter, as processes move.
 */
final class ProcessTrust extends ChainTrust {
    private static final Logger log = LoggerFactory.getLogger(ProcessTrust.class);

    private final Supplier<ProcessCertificate> own;
    private final Set<ProcessRole> roles;

    /**
     * @param own the current certificate of this process
     */
    ProcessTrust(Supplier<ProcessCertificate> own, Set<ProcessRole> roles) {
        this.own = own;
        this.roles = Set.copyOf(roles);
    }

    /** The name of the process that has this certificate. */
    static ProcessName name(X509Certificate certificate) throws CertificateException {
        return ProcessName.of(certificate)
                .orElseThrow(() ->
                        new CertificateException(
                                "it names no process, by a single URI such as"
                                        + " spiffe://culver/mailbox"));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String keyExchange)
            throws CertificateException {
        ProcessCertificate mine = own.get();
        mine.authorities().checkClientTrusted(chain, keyExchange);
        checkName(name(chain[0]), mine.name());
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String keyExchange)
            throws CertificateException {
        ProcessCertificate mine = own.get();
        mine.authorities().checkServerTrusted(chain, keyExchange);
        checkName(name(chain[0]), mine.name());
    }

    private void checkName(ProcessName peer, ProcessName mine) throws CertificateException {
        if (!peer.authority().equals(mine.authority()) || !roles.contains(peer.role())) {
            throw new CertificateException(
                    "it is for " + peer + ", not for " + roles + " of " + mine.authority());
        }
    }

    /** Logs refusals: a caller learns only that the node is unavailable. */
    @Override
    public void checkServerTrusted(X509Certificate[] chain, String keyExchange, SSLEngine engine)
            throws CertificateException {
        try {
            checkServerTrusted(chain, keyExchange);
        } catch (CertificateException e) {
            log.atWarn()
                    .addKeyValue("service", roles)
                    .addKeyValue("reason", e.getMessage())
                    .log("Node has no valid certificate; it is not used");
            throw e;
        }
    }
}
