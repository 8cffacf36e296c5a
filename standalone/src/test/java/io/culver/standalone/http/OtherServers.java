package io.culver.standalone.http;

import static io.culver.standalone.http.MarkedAccount.DOMAIN;
import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.unboundid.ldap.listener.InMemoryDirectoryServer;
import com.unboundid.ldap.sdk.Modification;
import com.unboundid.ldap.sdk.ModificationType;
import io.culver.mailbox.standing.DirectoryReview;
import io.culver.standalone.Commands;
import io.culver.standalone.server.AuthClient;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.net.ReservedPort;
import io.culver.testkit.net.WebhookServer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The servers around a {@link KeyedServer}, and the steps with them that leave rows in it. */
final class OtherServers implements AutoCloseable {
    private static final String FOLLOWING = "following@example.org";
    private static final String LINKED = "linked@example.org";
    private static final String SENDER = "sender@example.org";

    private final InMemoryDirectoryServer ldap = AccessWorld.directory(ReservedPort.next());
    private final ScriptedProvider provider = new ScriptedProvider();
    private final WebhookServer webhook = new WebhookServer((_, _) -> 500).start();
    private final Path folder;

    /** Accounts come from it by IMAP, and move to it. */
    private final ServedApi culver;

    OtherServers(Path folder) throws Exception {
        this.folder = folder;
        culver = JmapUser.serve(folder.resolve("other"), "memory");
    }

    Map<String, Object> settings() {
        Map<String, Object> settings = new HashMap<>(Commands.withCredentialKey());
        settings.put("culver.auth.enabled", true);
        settings.put("culver.auth.port", 0);
        settings.put("culver.login.mechanisms", "PLAIN, XOAUTH2");
        settings.put("culver.oidc.issuer", provider.issuer());
        settings.put("culver.oidc.audience", "culver");
        settings.put("culver.ldap.servers", "ldap://127.0.0.1:" + ldap.getListenPort());
        settings.put("culver.ldap.add-accounts", true);
        settings.put("culver.ldap.start-tls", false);
        settings.put("culver.ldap.base", AccessWorld.BASE);
        settings.put("culver.ldap.groups-attribute", "memberOf");
        return settings;
    }

    /** The server's clock must still be that of the others. */
    void useEach(KeyedServer server) throws Exception {
        server.must("account add " + LINKED + " --none");
        assertTrue(logsInByToken(server, "first"));
        server.add(SENDER);
        try (var mta = new AuthClient(server.api.server.auth().orElseThrow(), 2)) {
            String answer = mta.ask(AuthClient.plain(1, "192.0.2.2", SENDER, ServedApi.PASSWORD));
            assertTrue(answer.startsWith("OK"), answer);
        }
        useWebhooks(server);
        useCulver(server);
        useLdap(server);
    }

    private static ImapClient connect(KeyedServer server) {
        var client =
                ImapClient.connect(
                        server.api.server.frontend().orElseThrow().address().orElseThrow());
        client.read();
        return client;
    }

    private boolean logsInByToken(KeyedServer server, String subject) {
        long now = server.now().getEpochSecond();
        Map<String, Object> claims = new HashMap<>(Map.of("iat", now, "exp", now + 3600));
        claims.putAll(Map.of("sub", subject, "email", LINKED, "email_verified", true));
        provider.claims = claims;
        try (ImapClient client = connect(server)) {
            return LoginWays.byToken(client, LINKED, provider.token("culver", ""));
        }
    }

    /** Each receiver fails at first, and then gets its events. */
    private void useWebhooks(KeyedServer server) {
        List<String> receivers = List.of("called", "called --domain=" + DOMAIN);
        for (String it : receivers) {
            server.must(
                    "receiver add %s --kind=ACCOUNT --address=%s".formatted(it, webhook.address()));
        }
        server.add("announced@" + DOMAIN);
        for (String it : receivers) {
            eventually(() -> server.run("receiver show " + it).output().contains("status 500"));
        }
        webhook.answer((_, _) -> 204);
        eventually(() -> new RowKinds(server).has("journal-sent RECEIVER"));
    }

    private void useCulver(KeyedServer server) throws IOException {
        Path other = folder.resolve("other");
        server.add("moved@example.org");
        server.must("account move moved@example.org --to=" + other);
        server.must("account delete moved@example.org");

        String root = culver.administrator("root", false, false);
        culver.call(root, "account add", "account", FOLLOWING, "hash", ServedApi.HASH).ok();
        server.add(FOLLOWING);
        importKeepingUids(server);
    }

    /** Only a task keeps the source in the store. */
    private void importKeepingUids(KeyedServer server) throws IOException {
        int port = culver.server.frontend().orElseThrow().address().orElseThrow().getPort();
        Path password = Files.writeString(folder.resolve("password"), ServedApi.PASSWORD);
        String command =
                "import --background --keep-uids --from=imap://127.0.0.1:%s --insecure-plaintext --user=%s --account=%2$s --password-file=%s"
                        .formatted(port, FOLLOWING, password);
        server.must("task wait " + server.must(command).strip());
    }

    /** One user leaves, and the directory names the groups of another only in part. */
    private void useLdap(KeyedServer server) throws Exception {
        for (String name : List.of("leaver@example.org", "member@example.org")) {
            ldap.add(
                    "dn: " + AccessWorld.dn(name),
                    "objectClass: person",
                    "uid: " + name,
                    "userPassword: " + ServedApi.PASSWORD,
                    "memberOf: cn=staff@example.org");
            server.api.imap(name).close();
        }
        ldap.delete(AccessWorld.dn("leaver@example.org"));
        ldap.modify(
                AccessWorld.dn("member@example.org"),
                new Modification(ModificationType.DELETE, "memberOf"),
                new Modification(ModificationType.ADD, "memberOf;range=0-0", "cn=choir"));
        server.advance(Duration.ofMinutes(2)); // the last answers are no longer used
        var review =
                new DirectoryReview(server.core().accounts().standings(), _ -> {}, () -> false);
        WholeAccountContract.runOnce(server.node(), review.round());
    }

    /** The link to the provider and the old server's password still work. Ends the import. */
    void checkAtTheEnd(KeyedServer server) throws IOException {
        assertFalse(logsInByToken(server, "second"));
        assertTrue(logsInByToken(server, "first"));
        try (ImapClient client = culver.imap(FOLLOWING)) {
            byte[] message = "Subject: last\r\n\r\nAbout last\r\n".getBytes(StandardCharsets.UTF_8);
            client.append("INBOX", message).orThrow();
        }
        server.fails("account open " + FOLLOWING, "1 messages are not here");
        importKeepingUids(server);
        server.must("account open " + FOLLOWING);
        assertEquals(List.of("last"), server.words(FOLLOWING));
    }

    @Override
    public void close() {
        culver.close();
        webhook.close();
        provider.close();
        ldap.close();
    }
}
