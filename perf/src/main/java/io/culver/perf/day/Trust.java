package io.culver.perf.day;

import io.culver.testkit.net.TrustAll;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/** The certificates that clients accept from servers. */
public final class Trust {
    private final SSLSocketFactory sockets;
    private final boolean checksName;
    private final @Nullable String name; // null: the host of the endpoint

    private Trust(SSLSocketFactory sockets, boolean checksName, @Nullable String name) {
        this.sockets = sockets;
        this.checksName = checksName;
        this.name = name;
    }

    /** Accepts any certificate. */
    public static Trust all() {
        return new Trust(TrustAll.socketFactory(), false, null);
    }

    /** Accepts the authorities that the JDK knows. */
    public static Trust system() {
        return new Trust((SSLSocketFactory) SSLSocketFactory.getDefault(), true, null);
    }

    /** Accepts the authorities of a PEM file. */
    public static Trust of(Path authorities) throws IOException {
        try (InputStream in = Files.newInputStream(authorities)) {
            KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            for (Certificate one :
                    CertificateFactory.getInstance("X.509").generateCertificates(in)) {
                store.setCertificateEntry("authority " + store.size(), one);
            }
            if (store.size() == 0) {
                throw new IOException("the file has no certificate");
            }
            var managers =
                    TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            managers.init(store);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, managers.getTrustManagers(), null);
            return new Trust(context.getSocketFactory(), true, null);
        } catch (GeneralSecurityException e) {
            throw new IOException("the file has no certificate in the PEM format", e);
        }
    }

    /** Expects this name in certificates, instead of the host that is connected to. */
    public Trust named(String expected) {
        return new Trust(sockets, checksName, expected);
    }

    Socket encrypt(Socket plain, Endpoint server) throws IOException {
        String host = name == null ? server.host() : name;
        var encrypted = (SSLSocket) sockets.createSocket(plain, host, server.port(), true);
        if (checksName) {
            SSLParameters parameters = encrypted.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS"); // the rules of RFC 7817 §3, too
            encrypted.setSSLParameters(parameters);
        }
        encrypted.startHandshake();
        return encrypted;
    }
}
