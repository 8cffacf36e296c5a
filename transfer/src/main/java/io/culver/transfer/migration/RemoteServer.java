package io.culver.transfer.migration;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.transfer.InvalidInputException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXReason;
import java.util.Locale;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Predicate;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;
import org.eclipse.angus.mail.util.MailSSLSocketFactory;

/**
 * The IMAP server to import from, and how connections to it are secured.
 *
 * @param allowed the addresses that it may have
 */
public record RemoteServer(
        String host, int port, Security security, Trust trust, Predicate<InetAddress> allowed) {
    /** A server with any address. */
    public RemoteServer(String host, int port, Security security, Trust trust) {
        this(host, port, security, trust, _ -> true);
    }

    RemoteServer within(Predicate<InetAddress> addresses) {
        return new RemoteServer(host, port, security, trust, addresses);
    }

    /** Resolves the name, and fails if the address is not allowed. */
    InetAddress address() throws IOException {
        return require(InetAddress.getByName(host));
    }

    @CanIgnoreReturnValue
    InetAddress require(InetAddress address) throws ServerRefusedException {
        if (!allowed.test(address)) {
            throw new ServerRefusedException("the address of " + host + " is not allowed");
        }
        return address;
    }

    /** What a server speaks, with its usual ports. */
    public enum Protocol {
        IMAP(143, 993),
        POP3(110, 995),
        SIEVE(4190, 4190);

        private final int port;
        private final int tlsPort;

        Protocol(int port, int tlsPort) {
            this.port = port;
            this.tlsPort = tlsPort;
        }
    }

    /** When TLS begins. RFC 8314 §3 */
    public enum Security {
        /** With the connection. */
        TLS,
        /** After the STARTTLS command. */
        STARTTLS,
        /** Never: passwords can be read on the network. */
        NONE
    }

    /** Which certificates are accepted. The first two also check the server's name. */
    public sealed interface Trust {
        /** Those signed by an authority that Java trusts. */
        record JavaAuthorities() implements Trust {}

        /** Those in this PEM file, and those signed by one in it. */
        record Certificates(Path file) implements Trust {}

        /** The same for the content of such a file. */
        record Pem(String text) implements Trust {}

        /** All. An attacker on the network can read the passwords. */
        record AnyCertificate() implements Trust {}
    }

    /**
     * Parses {@code imaps://host[:port]} or {@code imap://host[:port]}.
     *
     * @param isPlaintext whether {@code imap://} means no TLS instead of STARTTLS
     * @throws InvalidInputException if the text is neither
     */
    public static RemoteServer parse(String text, boolean isPlaintext, Trust trust) {
        return parse(text, Protocol.IMAP, isPlaintext, trust);
    }

    /** The same for any protocol. */
    public static RemoteServer parse(
            String text, Protocol protocol, boolean isPlaintext, Trust trust) {
        String name = protocol.name().toLowerCase(Locale.ROOT);
        URI uri;
        try {
            uri = new URI(text);
        } catch (URISyntaxException _) {
            throw notAServer(text, name);
        }
        String scheme = Optional.ofNullable(uri.getScheme()).orElse("").toLowerCase(Locale.ROOT);
        boolean isTls = scheme.equals(name + "s");
        boolean isServer = uri.getHost() != null && uri.getUserInfo() == null;
        if (!isServer || !(isTls || scheme.equals(name)) || !uri.getPath().matches("/?")) {
            throw notAServer(text, name);
        }
        if (isTls && isPlaintext) {
            throw new InvalidInputException(
                    text
                            + " is never plaintext: give "
                            + name
                            + "://, or leave out --insecure-plaintext");
        }
        int port = uri.getPort() > 0 ? uri.getPort() : isTls ? protocol.tlsPort : protocol.port;
        String host = uri.getHost().replaceAll("[\\[\\]]", "");
        Security plain = isPlaintext ? Security.NONE : Security.STARTTLS;
        return new RemoteServer(host, port, isTls ? Security.TLS : plain, trust);
    }

    private static InvalidInputException notAServer(String text, String scheme) {
        return new InvalidInputException(
                "not a server: %s (give %ss://host[:port] or %s://host[:port])"
                        .formatted(text, scheme, scheme));
    }

    /** Adds Angus Mail's properties for TLS. */
    void addTls(Properties properties, String prefix) throws IOException {
        switch (trust) {
            case Trust.JavaAuthorities() -> {
                // The default.
            }
            case Trust.Certificates _, Trust.Pem _ -> {
                properties.put(prefix + ".ssl.socketFactory", sockets());
                // Otherwise a refused certificate is tried again with the default authorities.
                properties.setProperty(prefix + ".socketFactory.fallback", "false");
            }
            case Trust.AnyCertificate() -> {
                properties.setProperty(prefix + ".ssl.trust", "*");
                properties.setProperty(prefix + ".ssl.checkserveridentity", "false");
            }
        }
    }

    /** Begins TLS on an open connection to this server. */
    Socket encrypt(Socket plain) throws IOException {
        var socket = (SSLSocket) sockets().createSocket(plain, host, port, true);
        if (!(trust instanceof Trust.AnyCertificate)) {
            SSLParameters parameters = socket.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            socket.setSSLParameters(parameters);
        }
        try {
            socket.startHandshake();
        } catch (SSLException e) {
            throw isOfUnknownAuthority(e) ? noTrust(e) : e;
        }
        return socket;
    }

    /**
     * The refusal after a failed handshake. Java's words for an unknown authority name no remedy.
     */
    ServerRefusedException noTrust(SSLException failure) {
        String remedy =
                isOfUnknownAuthority(failure)
                        ? "no trusted authority has signed its certificate; name that certificate,"
                                + " or the authority's, with --authority: "
                        : "";
        return new ServerRefusedException(
                "no secure connection to " + this + ": " + remedy + failure.getMessage());
    }

    private static boolean isOfUnknownAuthority(SSLException failure) {
        for (Throwable it = failure; it != null; it = it.getCause()) {
            if (it instanceof CertPathBuilderException
                    || (it instanceof CertPathValidatorException invalid
                            && invalid.getReason() == PKIXReason.NO_TRUST_ANCHOR)) {
                return true;
            }
        }
        return false;
    }

    private SSLSocketFactory sockets() throws IOException {
        try {
            return switch (trust) {
                case Trust.JavaAuthorities() -> SSLContext.getDefault().getSocketFactory();
                case Trust.Certificates(Path file) ->
                        trusting(Files.readAllBytes(file), file.toString());
                case Trust.Pem(String text) ->
                        trusting(text.getBytes(StandardCharsets.UTF_8), "authority");
                case Trust.AnyCertificate() -> {
                    var any = new MailSSLSocketFactory();
                    any.setTrustAllHosts(true);
                    yield any;
                }
            };
        } catch (GeneralSecurityException e) {
            throw new IOException(e);
        }
    }

    private static SSLSocketFactory trusting(byte[] pem, String authorities) throws IOException {
        try (InputStream in = new ByteArrayInputStream(pem)) {
            KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            for (Certificate each :
                    CertificateFactory.getInstance("X.509").generateCertificates(in)) {
                store.setCertificateEntry(Integer.toString(store.size()), each);
            }
            var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(store);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context.getSocketFactory();
        } catch (GeneralSecurityException e) {
            throw new InvalidInputException(
                    authorities + " has no certificates in PEM: " + e.getMessage());
        }
    }

    @Override
    public String toString() {
        return host + ":" + port;
    }
}
