package io.culver.standalone.whole;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.accounts.directory.NameForms;
import io.culver.accounts.source.ExternalUser;
import io.culver.accounts.source.IdentitySources;
import io.culver.accounts.source.Leavers;
import io.culver.accounts.source.ldap.LdapConfig;
import io.culver.accounts.source.ldap.LdapPasswords;
import io.culver.model.LoginName;
import io.culver.model.Secret;
import io.culver.standalone.Commands;
import io.culver.standalone.config.Settings;
import io.culver.standalone.server.CulverServer;
import io.culver.testkit.cassandra.CassandraNode;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.proof.Proof;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Changes in OpenLDAP, and commands at one mailbox node, end access at both. Each node has a front
 * end that uses only it.
 */
@Proof
@Timeout(600)
class StandingIT {
    private static final String SECRET = CulverProcess.PASSWORD;
    private static final String STAFF = "dn: cn=staff," + OpenLdap.BASE;

    private final List<Integer> nodes = List.of(CulverProcess.freePort(), CulverProcess.freePort());
    private final List<Integer> fronts =
            List.of(CulverProcess.freePort(), CulverProcess.freePort());
    @TempDir private Path folder;

    @Test
    void bothNodesFollowTheDirectoryAndTheAdministrator() throws Exception {
        try (var ldap = new OpenLdap(folder.resolve("ldap"));
                var _ = start("mailbox", 0, ldap);
                var _ = start("mailbox", 1, ldap);
                var _ = start("frontend-imap", 0, ldap);
                var _ = start("frontend-imap", 1, ldap)) {
            run("account add alice --password=secret-of-alice");
            for (String user : List.of("bob", "grace", "early")) {
                ldap.addUser(user, SECRET);
                run("account add " + user + " --none");
            }
            ldap.change(
                    STAFF,
                    "changetype: add",
                    "objectClass: groupOfNames",
                    "cn: staff",
                    "member: " + OpenLdap.user("bob"));
            assertThatANewcomerIsRefused(ldap);
            assertThatDisablingPausesShares();
            assertThatAccessOutlastsAnOutageButNoRemoval(ldap);
        }
    }

    @Test
    void openLdapStatesANewPasswordAndFindsARenamedEntry() throws Exception {
        try (var ldap = new OpenLdap(folder.resolve("ldap"));
                var directory =
                        new LdapPasswords(
                                new LdapConfig(
                                        List.of(ldap.address()),
                                        false,
                                        SSLContext.getDefault(),
                                        "",
                                        Secret.of(""),
                                        OpenLdap.BASE,
                                        "(uid={user})",
                                        "uid",
                                        "",
                                        List.of("entryUUID", "objectGUID"),
                                        true,
                                        new NameForms("")),
                                Clock.systemUTC(),
                                _ -> {})) {
            String ada = "dn: " + OpenLdap.user("ada");
            ldap.addUser("ada", SECRET);
            ExternalUser login =
                    directory.verify(new LoginName("ada"), Secret.of(SECRET)).orElseThrow();
            Set<String> ids = Set.of(login.entry().orElseThrow());
            Supplier<Instant> changed =
                    () -> directory.renamedEntries(ids).iterator().next().passwordChanged();
            // The directory counts whole seconds.
            eventually(() -> Instant.now().isAfter(login.passwordChanged().plusSeconds(2)));

            ldap.change(ada, "changetype: modify", "replace: sn", "sn: King");
            assertEquals(login.passwordChanged(), changed.get());
            ldap.change(ada, "changetype: modify", "replace: userPassword", "userPassword: other");
            assertTrue(changed.get().isAfter(login.passwordChanged()));

            ldap.change(ada, "changetype: modrdn", "newrdn: uid=countess", "deleteoldrdn: 1");
            assertEquals(Set.of(), directory.entries(Set.of(new LoginName("ada"))));
            assertEquals(ids, IdentitySources.Entry.idsOf(directory.renamedEntries(ids)));
        }
    }

    private CulverServer start(String role, int number, OpenLdap ldap) throws IOException {
        InetSocketAddress cassandra = CassandraNode.shared().contactPoint();
        return CulverServer.start(
                Settings.of(
                        Map.ofEntries(
                                Map.entry("culver.role", role),
                                Map.entry("culver.warm-up", false),
                                Map.entry("culver.store", "cassandra"),
                                Map.entry(
                                        "culver.cassandra.contact-points",
                                        cassandra.getHostString() + ":" + cassandra.getPort()),
                                Map.entry("culver.cassandra.keyspace", "standing"),
                                Map.entry("culver.data", folder.resolve(role + number).toString()),
                                Map.entry("culver.imap.port", fronts.get(number)),
                                Map.entry("culver.imap.insecure-plaintext-login", true),
                                Map.entry("culver.mailbox.port", nodes.get(number)),
                                Map.entry("culver.mailbox.join-time", "0s"),
                                Map.entry(
                                        "culver.mailbox.target", "127.0.0.1:" + nodes.get(number)),
                                Map.entry(
                                        "culver.search.target",
                                        "127.0.0.1:" + CulverProcess.freePort()),
                                Map.entry("culver.ldap.servers", ldap.address()),
                                Map.entry("culver.ldap.start-tls", false),
                                Map.entry("culver.ldap.base", OpenLdap.BASE),
                                Map.entry("culver.ldap.groups-attribute", "memberOf"))));
    }

    private void assertThatANewcomerIsRefused(OpenLdap ldap) throws Exception {
        ldap.change("dn: " + OpenLdap.user("early"), "changetype: delete");
        ldap.addUser("early", SECRET);
        assertEquals(0, opening("early", SECRET, "INBOX"));
    }

    private void assertThatDisablingPausesShares() {
        run("mailbox share alice INBOX --with=$staff --rights=lr");
        assertEquals(2, opening("bob", SECRET, "Other Users/alice/INBOX"));
        run("account disable alice");
        assertEquals(0, opening("bob", SECRET, "Other Users/alice/INBOX"));
        run("mailbox share alice Sent --with=$staff --rights=lr");
        assertEquals(2, opening("bob", SECRET, "Other Users/alice/Sent"));
        assertEquals(0, opening("bob", SECRET, "Other Users/alice/INBOX"));
    }

    private void assertThatAccessOutlastsAnOutageButNoRemoval(OpenLdap ldap) throws Exception {
        String phone = run("account app-password add bob phone").lines().findFirst().orElseThrow();
        run("mailbox share grace INBOX --with=bob --rights=lr");
        ldap.stop();
        run("mailbox share grace Sent --with=bob --rights=lr"); // asks the directory in vain
        assertEquals(2, opening("bob", phone, "Other Users/alice/Sent"));
        assertEquals(2, opening("bob", phone, "Other Users/grace/INBOX"));

        ldap.start();
        ldap.change(
                STAFF,
                "changetype: modify",
                "replace: member",
                "member: " + OpenLdap.user("early"));
        ldap.change("dn: " + OpenLdap.user("grace"), "changetype: delete");
        awaitClosed(phone, "Other Users/alice/Sent");
        awaitClosed(phone, "Other Users/grace/INBOX");
        assertEquals(2, opening("bob", phone, "INBOX"));
    }

    /** A node asks a directory that was away again after a minute, and keeps an answer as long. */
    private void awaitClosed(String phone, String mailbox) {
        long end = System.nanoTime() + Leavers.KEPT.multipliedBy(3).toNanos();
        while (opening("bob", phone, mailbox) > 0) {
            assertTrue(System.nanoTime() - end < 0, mailbox + " is still open");
            LockSupport.parkNanos(Duration.ofSeconds(3).toNanos());
        }
    }

    /** The number of nodes at which a new login opens the mailbox. */
    private int opening(String user, String password, String mailbox) {
        int count = 0;
        for (int port : fronts) {
            try (var client =
                    ImapClient.connect(
                            new InetSocketAddress(InetAddress.getLoopbackAddress(), port))) {
                client.read();
                if (client.login(user, password).isOk()
                        && client.command("EXAMINE " + ImapClient.quoted(mailbox)).isOk()) {
                    count++;
                }
            }
        }
        return count;
    }

    @CanIgnoreReturnValue
    private String run(String command) {
        Path data = folder.resolve("mailbox0");
        return Commands.output(0, (command + " --data=" + data).split(" ", -1));
    }
}
