package io.culver.testkit.net;

import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/** Accepts any certificate: for servers that the test has started itself. */
public final class TrustAll implements X509TrustManager {
    /**
     * Begins TLS on a connection.
     *
     * @param own the client's certificates
     */
    public static SSLSocket encrypt(Socket plain, KeyManager... own) throws IOException {
        String host = plain.getInetAddress().getHostName();
        var encrypted =
                (SSLSocket) socketFactory(own).createSocket(plain, host, plain.getPort(), true);
        encrypted.startHandshake();
        return encrypted;
    }

    /** Makes TLS sockets that accept any certificate. */
    public static SSLSocketFactory socketFactory(KeyManager... own) {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(own, new TrustManager[] {new TrustAll()}, null);
            return context.getSocketFactory();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JDK has no TLS", e);
        }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) {
        throw new UnsupportedOperationException("for clients only");
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) {
        // Accepts all.
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }
}
