package io.culver.standalone.server;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.unboundid.ldap.listener.InMemoryDirectoryServer;
import com.unboundid.ldap.listener.InMemoryDirectoryServerConfig;
import com.unboundid.ldap.listener.InMemoryListenerConfig;
import com.unboundid.ldap.sdk.Entry;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.SearchScope;
import com.unboundid.ldif.LDIFException;
import io.culver.standalone.Commands;
import io.culver.standalone.config.Settings;
import io.culver.testkit.imap.ImapClient;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import no.nav.security.mock.oauth2.MockOAuth2Server;
import no.nav.security.mock.oauth2.OAuth2Config;
import no.nav.security.mock.oauth2.http.NettyWrapper;
import no.nav.security.mock.oauth2.http.Ssl;
import no.nav.security.mock.oauth2.http.SslKeystore;
import no.nav.security.mock.oauth2.token.OAuth2TokenProvider;
import okhttp3.HttpUrl;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Users of an OpenID provider and of an LDAP directory that have a certificate of no public
 * authority.
 */
@Tag("slow")
class IdentitiesTest {
    private static final String ISSUER = "company";
    private static final String BASE = "dc=example,dc=org";

    @TempDir private Path data;
    private final KeyStore keys = SslKeystore.Companion.generate("localhost", "");
    private final Ssl tls = new Ssl(new SslKeystore("", keys));

    @Test
    void logsInByTokenAndByLdap() throws Exception {
        MockOAuth2Server provider = provider();
        InMemoryDirectoryServer directory = directory();
        try (CulverServer server = CulverServer.start(settings(provider, directory))) {
            try (ImapClient client = connect(server)) {
                String token =
                        provider.issueToken(ISSUER, "ada", "culver", Map.of(), 60).serialize();
                String message = "user=ada\1auth=Bearer " + token + "\1\1";
                String encoded =
                        Base64.getEncoder()
                                .encodeToString(message.getBytes(StandardCharsets.US_ASCII));
                client.command("AUTHENTICATE XOAUTH2 " + encoded).orThrow();
                URLConnection jmap =
                        URI.create(
                                        "http://127.0.0.1:"
                                                + server.jmap().orElseThrow().getPort()
                                                + "/.well-known/jmap")
                                .toURL()
                                .openConnection();
                jmap.setRequestProperty("Authorization", "Bearer " + token);
                try (InputStream session = jmap.getInputStream()) {
                    assertTrue(
                            new String(session.readAllBytes(), StandardCharsets.UTF_8)
                                    .contains("\"username\":\"ada\""));
                }
                client.command("SELECT INBOX").orThrow();
            }
            try (ImapClient client = connect(server)) {
                client.login("grace", "secret").orThrow();
                client.command("SELECT INBOX").orThrow();
            }
            assertThatALaterEntryIsRefused(directory, server);
        } finally {
            provider.shutdown();
            directory.shutDown(true);
        }
    }

    private void assertThatALaterEntryIsRefused(
            InMemoryDirectoryServer directory, CulverServer server) throws LDAPException {
        Entry grace =
                Objects.requireNonNull(
                        directory.searchForEntry(BASE, SearchScope.SUB, "(uid=grace)"));
        directory.delete(grace.getDN());
        directory.add(grace);
        try (ImapClient client = connect(server)) {
            assertFalse(client.login("grace", "secret").isOk());
            Commands.run(0, "account", "--data=" + data, "relink", "grace");
            client.login("grace", "secret").orThrow();
        }
    }

    private static ImapClient connect(CulverServer server) {
        var client = ImapClient.connect(server.frontend().orElseThrow().address().orElseThrow());
        client.read();
        return client;
    }

    /**
     * Also sends the first requests: they take seconds on a busy machine, and logins do not wait
     * that long.
     */
    private MockOAuth2Server provider() throws IOException, GeneralSecurityException {
        var config =
                new OAuth2Config(
                        false,
                        null,
                        null,
                        false,
                        new OAuth2TokenProvider(),
                        Set.of(),
                        new NettyWrapper(tls));
        var provider = new MockOAuth2Server(config);
        provider.start();
        var managers = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        managers.init(keys);
        SSLContext trust = SSLContext.getInstance("TLS");
        trust.init(null, managers.getTrustManagers(), null);
        for (HttpUrl url : List.of(provider.wellKnownUrl(ISSUER), provider.jwksUrl(ISSUER))) {
            var connection = (HttpsURLConnection) url.url().openConnection();
            connection.setSSLSocketFactory(trust.getSocketFactory());
            connection.getInputStream().close();
        }
        return provider;
    }

    private InMemoryDirectoryServer directory() throws LDAPException, LDIFException {
        var config = new InMemoryDirectoryServerConfig(BASE);
        config.addAdditionalBindCredentials("cn=mail", "reading");
        config.setListenerConfigs(
                InMemoryListenerConfig.createLDAPSConfig(
                        "ldaps",
                        InetAddress.getLoopbackAddress(),
                        0,
                        tls.sslContext().getServerSocketFactory(),
                        null));
        var directory = new InMemoryDirectoryServer(config);
        directory.add("dn: " + BASE, "objectClass: domain", "dc: example");
        directory.add(
                "dn: uid=grace," + BASE,
                "objectClass: inetOrgPerson",
                "uid: grace",
                "cn: Grace",
                "sn: Hopper",
                "userPassword: secret");
        directory.startListening();
        return directory;
    }

    private Settings settings(MockOAuth2Server provider, InMemoryDirectoryServer directory)
            throws IOException, GeneralSecurityException {
        Path authority = data.resolve("authority.pem");
        Files.writeString(
                authority,
                "-----BEGIN CERTIFICATE-----\n"
                        + Base64.getMimeEncoder()
                                .encodeToString(keys.getCertificate("localhost").getEncoded())
                        + "\n-----END CERTIFICATE-----\n");
        Path password = Files.writeString(data.resolve("password"), "reading\n");
        return Settings.of(
                Map.ofEntries(
                        Map.entry("culver.store", "memory"),
                        Map.entry("culver.data", data.toString()),
                        Map.entry("culver.imap.port", 0),
                        Map.entry("culver.jmap.enabled", true),
                        Map.entry("culver.jmap.port", 0),
                        Map.entry("culver.imap.insecure-plaintext-login", true),
                        Map.entry("culver.oidc.issuer", provider.issuerUrl(ISSUER).toString()),
                        Map.entry("culver.oidc.authority", authority.toString()),
                        Map.entry("culver.oidc.audience", "culver"),
                        Map.entry("culver.oidc.user-claim", "sub"),
                        Map.entry("culver.oidc.add-accounts", true),
                        Map.entry(
                                "culver.ldap.servers",
                                "ldaps://localhost:" + directory.getListenPort()),
                        Map.entry("culver.ldap.authority", authority.toString()),
                        Map.entry("culver.ldap.bind-dn", "cn=mail"),
                        Map.entry("culver.ldap.password-file", password.toString()),
                        Map.entry("culver.ldap.base", BASE),
                        Map.entry("culver.ldap.add-accounts", true)));
    }
}
