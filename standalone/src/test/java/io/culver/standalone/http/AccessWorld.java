package io.culver.standalone.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.unboundid.ldap.listener.InMemoryDirectoryServer;
import com.unboundid.ldap.listener.InMemoryDirectoryServerConfig;
import com.unboundid.ldap.listener.InMemoryListenerConfig;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.Modification;
import com.unboundid.ldap.sdk.ModificationType;
import com.unboundid.ldif.LDIFException;
import io.culver.model.LoginName;
import io.culver.node.frame.access.AddAdministrator;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.api.TextForms;
import io.culver.standalone.server.ClientAuthority;
import io.culver.standalone.server.LookupClient;
import io.culver.testkit.ManualClock;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.net.LmtpClient;
import io.culver.testkit.net.ReservedPort;
import io.culver.testkit.net.SmtpSink;
import io.culver.testkit.net.WebhookServer;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Deque;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedDeque;
import tools.jackson.databind.JsonNode;

/**
 * One server with all its ports and a manual clock, and the outside systems that can give access or
 * get mail.
 */
final class AccessWorld implements AutoCloseable {
    static final String BASE = "dc=example,dc=org";

    final ManualClock clock = standingAtNow();
    final ScriptedProvider provider = new ScriptedProvider();
    final PushService pushService = new PushService();
    final SmtpSink relay = new SmtpSink(0);
    final WebhookServer webhook = new WebhookServer((_, _) -> 204).start();
    final ClientAuthority authority = new ClientAuthority("CN=Company", clock.instant());
    final int ldapPort = ReservedPort.next();
    final InMemoryDirectoryServer ldap = directory(ldapPort);
    final ServedApi api;
    final String root;
    private final Deque<AutoCloseable> clients = new ConcurrentLinkedDeque<>();

    AccessWorld(Path data) throws Exception {
        this(data, Map.of());
    }

    AccessWorld(Path data, Map<String, Object> more) throws Exception {
        String secret =
                Files.writeString(data.resolve("secret"), ScriptedProvider.SECRET).toString();
        Map<String, Object> keys = new HashMap<>();
        for (String port : List.of("pop3", "sieve", "lmtp", "auth", "lookup")) {
            keys.put("culver." + port + ".enabled", true);
            keys.put("culver." + port + ".port", 0);
        }
        keys.put("culver.warm-up", false);
        keys.put("culver.lmtp.relay", "127.0.0.1:" + relay.address().getPort());
        keys.put("culver.http.private-targets", "127.0.0.1,::1");
        keys.put("culver.login.mechanisms", "PLAIN, SCRAM-SHA-256, XOAUTH2");
        keys.put(
                "culver.login.client-authority",
                Files.writeString(data.resolve("clients.pem"), authority.pem()).toString());
        // Each ended credential counts as a wrong guess.
        keys.put("culver.limits.login-delay", "1ms");
        keys.put("culver.limits.login-delay-max", "1s");
        keys.put("culver.limits.guesses-per-user", 10_000);
        keys.put("culver.limits.guesses-per-address", 10_000);
        keys.put("culver.oidc.issuer", provider.issuer());
        keys.put("culver.oidc.audience", "culver");
        keys.put("culver.console.address", "https://mail.example");
        keys.put("culver.console.client-id", "console");
        keys.put("culver.console.client-secret-file", secret);
        keys.put("culver.ldap.servers", "ldap://127.0.0.1:" + ldap.getListenPort());
        keys.put("culver.ldap.start-tls", false);
        keys.put("culver.ldap.base", BASE);
        keys.put("culver.ldap.groups-attribute", "memberOf");
        keys.putAll(more);
        api = JmapUser.serve(data, keys, clock);
        root =
                TextForms.format(
                        api.run(
                                        new AddAdministrator(
                                                new LoginName("root"),
                                                List.of(),
                                                false,
                                                false,
                                                Optional.empty(),
                                                false,
                                                List.copyOf(
                                                        EnumSet.range(Right.LOOKUP, Right.LINKS)),
                                                List.of()))
                                .token());
    }

    /** The library that checks ID tokens has only the machine's time. */
    private static ManualClock standingAtNow() {
        var clock = new ManualClock();
        clock.advance(
                Duration.between(clock.instant(), Instant.now().truncatedTo(ChronoUnit.SECONDS)));
        return clock;
    }

    static InMemoryDirectoryServer directory(int port) throws LDAPException, LDIFException {
        var config = new InMemoryDirectoryServerConfig(BASE);
        config.setSchema(null);
        config.setListenerConfigs(
                InMemoryListenerConfig.createLDAPConfig(
                        "ldap", InetAddress.getLoopbackAddress(), port, null));
        var directory = new InMemoryDirectoryServer(config);
        directory.add("dn: " + BASE, "objectClass: domain");
        directory.startListening();
        return directory;
    }

    static String dn(String user) {
        return "uid=" + user + "," + BASE;
    }

    /** Replaces the values of an attribute in a user's entry. */
    void modify(String user, String attribute, String... values) throws LDAPException {
        ldap.modify(dn(user), new Modification(ModificationType.REPLACE, attribute, values));
    }

    /** An end of sessions also ends the logins of the same millisecond. */
    void tick() {
        clock.advance(Duration.ofMillis(1));
    }

    /** Runs a command that must succeed, as an administrator without an account. */
    @CanIgnoreReturnValue
    JsonNode run(String command, Object... arguments) {
        return api.awaited(root, attempt(command, arguments)).ok();
    }

    ServedApi.Answer attempt(String command, Object... arguments) {
        return api.call(root, command, arguments);
    }

    /** Closes the client with the server. */
    <T extends AutoCloseable> T keep(T client) {
        clients.add(client);
        return client;
    }

    ImapClient imap() {
        var client =
                ImapClient.connect(api.server.frontend().orElseThrow().address().orElseThrow());
        client.read();
        return client;
    }

    ImapClient imap(String user, String password) {
        ImapClient client = keep(imap());
        client.login(user, password).orThrow();
        return client;
    }

    /**
     * Delivers a message from a new sender, and returns that. A recipient without an account is
     * refused.
     */
    @CanIgnoreReturnValue
    String deliver(String recipient) throws IOException {
        String sender = UUID.randomUUID() + "@strangers.example";
        try (var lmtp = new LmtpClient(api.server.lmtp().orElseThrow().address())) {
            lmtp.greet();
            lmtp.play("C: MAIL FROM:<%s>\nS: 250".formatted(sender));
            lmtp.send("RCPT TO:<" + recipient + ">\r\n");
            if (!lmtp.reply().startsWith("550")) {
                lmtp.play("C: DATA\nS: 354");
                String reply =
                        lmtp.sendMessage(
                                "From: %s\r\nTo: %s\r\nSubject: %s\r\n\r\nText\r\n"
                                        .formatted(sender, recipient, sender)
                                        .getBytes(UTF_8));
                assertTrue(reply.startsWith("250"), reply);
            }
        }
        return sender;
    }

    /** What Postfix gets from one of Culver's tables. */
    String lookUp(String table, String key) throws IOException {
        try (var postfix = new LookupClient(api.server.lookup().orElseThrow())) {
            return postfix.find(table, key);
        }
    }

    @Override
    public void close() throws IOException {
        for (AutoCloseable it : clients) {
            try {
                it.close();
            } catch (Exception failure) {
                throw new IOException(failure);
            }
        }
        api.close();
        ldap.close();
        webhook.close();
        relay.close();
        pushService.close();
        provider.close();
    }
}
