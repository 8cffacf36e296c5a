package io.culver.imap;

import io.culver.imap.admission.AdmissionConfig;
import io.culver.imap.limits.DrainConfig;
import io.culver.imap.limits.MessageLimitConfig;
import io.culver.imap.limits.Timeouts;
import io.culver.imap.limits.UploadConfig;
import io.culver.imap.netty.Proxies;
import io.culver.imap.netty.TlsFiles;
import io.culver.imap.protocol.LoginConfig;
import io.culver.model.NameForm;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The configuration of a front end.
 *
 * @param port the port for IMAP with STARTTLS; 0 for any free port
 * @param tlsPort the port for IMAP over TLS, which requires {@code certificate}; 0 for any free
 *     port
 * @param certificate enables TLS
 * @param insecureLogin allows passwords without TLS; only if {@code bindAddress} is a loopback
 *     address
 * @param unauthenticate allows a connection to log in as another user. RFC 8437 §8
 * @param i18nLevel announces I18NLEVEL=1, by which searches compare texts more strictly. RFC 5255
 *     §4
 * @param proxies the programs in front that are believed
 * @param drain how fast clients are disconnected when the front end stops
 * @param names the form of mailbox names for accounts without their own
 * @param jmapSession the address for JMAPACCESS
 */
public record ImapConfig(
        InetAddress bindAddress,
        OptionalInt port,
        OptionalInt tlsPort,
        Optional<TlsFiles> certificate,
        boolean insecureLogin,
        boolean unauthenticate,
        boolean i18nLevel,
        LoginConfig login,
        Proxies proxies,
        AdmissionConfig admission,
        Timeouts timeouts,
        UploadConfig uploads,
        MessageLimitConfig messageLimits,
        DrainConfig drain,
        NameForm names,
        Optional<String> jmapSession,
        List<String> hiddenCapabilities) {

    public ImapConfig {
        if (insecureLogin && !bindAddress.isLoopbackAddress()) {
            throw new IllegalArgumentException("insecure login is for loopback addresses only");
        }
        if (tlsPort.isPresent() && certificate.isEmpty()) {
            throw new IllegalArgumentException("a TLS port needs a certificate");
        }
    }

    public ImapConfig with(NameForm other, Optional<String> session) {
        return new ImapConfig(
                bindAddress,
                port,
                tlsPort,
                certificate,
                insecureLogin,
                unauthenticate,
                i18nLevel,
                login,
                proxies,
                admission,
                timeouts,
                uploads,
                messageLimits,
                drain,
                other,
                session,
                hiddenCapabilities);
    }
}
