package io.culver.standalone.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.culver.model.Octets;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.PublicKey;
import java.security.spec.X509EncodedKeySpec;
import java.util.Arrays;
import java.util.Base64;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;
import javax.crypto.Cipher;
import javax.crypto.KeyAgreement;
import javax.crypto.Mac;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import no.nav.security.mock.oauth2.http.Ssl;
import no.nav.security.mock.oauth2.http.SslKeystore;
import tools.jackson.databind.JsonNode;

/**
 * A push service with TLS on loopback, which this process trusts until it is closed, and one device
 * behind it. RFC 8030
 */
final class PushService implements AutoCloseable {
    private static final byte[] AUTH = "0123456789abcdef".getBytes(UTF_8);
    final BlockingQueue<Push> pushes = new LinkedBlockingQueue<>();

    /** Of the next responses. */
    final Queue<Integer> statuses = new ConcurrentLinkedQueue<>();

    private final SSLContext usual = SSLContext.getDefault();
    private final HttpsServer server =
            HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final KeyPair device;

    record Push(String path, Headers headers, Octets body, long nanos) {}

    PushService() throws IOException, GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(256);
        device = generator.generateKeyPair();
        KeyStore keys = SslKeystore.Companion.generate("localhost", "");
        var managers = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        managers.init(keys);
        SSLContext trust = SSLContext.getInstance("TLS");
        trust.init(null, managers.getTrustManagers(), null);
        SSLContext.setDefault(trust);
        server.setHttpsConfigurator(
                new HttpsConfigurator(new Ssl(new SslKeystore("", keys)).sslContext()));
        server.createContext(
                "/",
                it -> {
                    try (it) {
                        int status = Objects.requireNonNullElse(statuses.poll(), 201);
                        pushes.add(
                                new Push(
                                        it.getRequestURI().getPath(),
                                        it.getRequestHeaders(),
                                        Octets.wrap(it.getRequestBody().readAllBytes()),
                                        System.nanoTime()));
                        it.sendResponseHeaders(status, -1);
                    }
                });
        server.start();
    }

    String origin() {
        return "https://localhost:" + server.getAddress().getPort();
    }

    private byte[] point() {
        return Arrays.copyOfRange(device.getPublic().getEncoded(), 26, 91);
    }

    /** One is padded, and one is not. */
    String keys() {
        return "keys: {p256dh: '"
                + Base64.getUrlEncoder().withoutPadding().encodeToString(point())
                + "', auth: '"
                + Base64.getUrlEncoder().encodeToString(AUTH)
                + "'}";
    }

    PublicKey key(byte[] point) throws GeneralSecurityException {
        return KeyFactory.getInstance("EC")
                .generatePublic(
                        new X509EncodedKeySpec(
                                ByteBuffer.wrap(device.getPublic().getEncoded())
                                        .put(26, point)
                                        .array()));
    }

    /** RFC 8291 §3.4 */
    JsonNode decrypt(Push push) throws GeneralSecurityException {
        byte[] body = push.body.toArray();
        byte[] salt = Arrays.copyOf(body, 16);
        byte[] sender = Arrays.copyOfRange(body, 21, 86);
        KeyAgreement agreement = KeyAgreement.getInstance("ECDH");
        agreement.init(device.getPrivate());
        agreement.doPhase(key(sender), true);
        byte[] secret =
                hmac(
                        salt,
                        hmac(
                                hmac(AUTH, agreement.generateSecret()),
                                "WebPush: info\0".getBytes(UTF_8),
                                point(),
                                sender,
                                new byte[] {1}));
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(
                Cipher.DECRYPT_MODE,
                new SecretKeySpec(
                        hmac(secret, "Content-Encoding: aes128gcm\0\1".getBytes(UTF_8)),
                        0,
                        16,
                        "AES"),
                new GCMParameterSpec(
                        128, hmac(secret, "Content-Encoding: nonce\0\1".getBytes(UTF_8)), 0, 12));
        return JmapUser.json(
                new String(cipher.doFinal(body, 86, body.length - 86), UTF_8).replace("\2", ""));
    }

    private static byte[] hmac(byte[] key, byte[]... parts) throws GeneralSecurityException {
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(key, "HmacSHA256"));
        Stream.of(parts).forEach(mac::update);
        return mac.doFinal();
    }

    @Override
    public void close() {
        server.stop(0);
        SSLContext.setDefault(usual);
    }
}
