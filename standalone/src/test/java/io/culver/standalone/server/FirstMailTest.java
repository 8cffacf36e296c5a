package io.culver.standalone.server;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.unboundid.ldap.listener.InMemoryDirectoryServer;
import com.unboundid.ldap.listener.InMemoryDirectoryServerConfig;
import com.unboundid.ldap.listener.InMemoryListenerConfig;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldif.LDIFException;
import io.culver.model.DomainName;
import io.culver.node.admin.account.QuotaAmount;
import io.culver.node.admin.domain.AddDomain;
import io.culver.standalone.config.Settings;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.net.LmtpClient;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Mail for users of an LDAP directory who have never logged in. */
@Tag("slow")
class FirstMailTest {
    private static final String BASE = "dc=example,dc=org";

    @TempDir private Path data;

    @Test
    void arrivesOrWaitsForTheDirectory() throws Exception {
        try (InMemoryDirectoryServer directory = directory();
                CulverServer server = CulverServer.start(settings(directory));
                var lmtp = new LmtpClient(server.lmtp().orElseThrow().address())) {
            lmtp.greet();
            lmtp.play(
                    """
                    C: MAIL FROM:<ann@example.net>
                    S: 250
                    C: RCPT TO:<grace+x@example.org>
                    S: 250
                    C: RCPT TO:<eve@example.org>
                    S: 550
                    """);
            directory.shutDown(true);
            lmtp.play(
                    """
                    C: RCPT TO:<ada@example.org>
                    S: 451 4.4.3 The LDAP directory is unavailable
                    C: RCPT TO:<grace@example.org>
                    S: 250
                    C: RSET
                    S: 250
                    """);
            directory.startListening();
            assertEquals(
                    "250",
                    lmtp.deliver("ada@example.org", "Subject: Welcome\r\n\r\n".getBytes(US_ASCII))
                            .substring(0, 3));

            try (var imap =
                    ImapClient.connect(server.frontend().orElseThrow().address().orElseThrow())) {
                imap.read();
                imap.login("ada@example.org", "secret").orThrow();
                imap.command("SELECT INBOX").orThrow();
                imap.command("FETCH 1 FLAGS").orThrow();
            }
        }
    }

    @Test
    void waitsWhileTheDomainIsFull() throws Exception {
        try (InMemoryDirectoryServer directory = directory();
                CulverServer server = CulverServer.start(settings(directory));
                var lmtp = new LmtpClient(server.lmtp().orElseThrow().address());
                var imap =
                        ImapClient.connect(
                                server.frontend().orElseThrow().address().orElseThrow())) {
            server.administration()
                    .orElseThrow()
                    .run(
                            new AddDomain(
                                    new DomainName("example.org"),
                                    Optional.empty(),
                                    Optional.empty(),
                                    Optional.empty(),
                                    Optional.empty(),
                                    Optional.of(new QuotaAmount("1")),
                                    Optional.empty()));
            lmtp.greet();
            lmtp.play(
                    """
                    C: MAIL FROM:<ann@example.net>
                    S: 250
                    C: RCPT TO:<grace@example.org>
                    S: 250
                    C: RCPT TO:<ada@example.org>
                    S: 451
                    """);
            imap.read();
            assertTrue(
                    imap.login("ada", "secret").status().startsWith("NO [AUTHENTICATIONFAILED]"));
            imap.login("grace", "secret").orThrow();
        }
    }

    private static InMemoryDirectoryServer directory() throws LDAPException, LDIFException {
        var config = new InMemoryDirectoryServerConfig(BASE);
        config.setSchema(null);
        config.setListenerConfigs(
                InMemoryListenerConfig.createLDAPConfig(
                        "ldap", InetAddress.getLoopbackAddress(), 0, null));
        var directory = new InMemoryDirectoryServer(config);
        directory.add("dn: " + BASE, "objectClass: domain");
        for (String user : new String[] {"ada", "grace"}) {
            directory.add(
                    "dn: uid=" + user + "," + BASE,
                    "objectClass: person",
                    "uid: " + user,
                    "userPassword: secret");
        }
        directory.startListening();
        return directory;
    }

    private Settings settings(InMemoryDirectoryServer directory) {
        return Settings.of(
                Map.ofEntries(
                        Map.entry("culver.store", "memory"),
                        Map.entry("culver.data", data.toString()),
                        Map.entry("culver.imap.port", 0),
                        Map.entry("culver.imap.insecure-plaintext-login", true),
                        Map.entry("culver.lmtp.enabled", true),
                        Map.entry("culver.lmtp.port", 0),
                        Map.entry("culver.accounts.default-domain", "example.org"),
                        Map.entry(
                                "culver.ldap.servers",
                                "ldap://127.0.0.1:" + directory.getListenPort()),
                        Map.entry("culver.ldap.start-tls", false),
                        Map.entry("culver.ldap.base", BASE),
                        Map.entry("culver.ldap.add-accounts", true)));
    }
}
