package io.culver.standalone.whole;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.unboundid.ldap.listener.InMemoryDirectoryServer;
import com.unboundid.ldap.listener.InMemoryDirectoryServerConfig;
import com.unboundid.ldap.listener.InMemoryListenerConfig;
import io.culver.standalone.Commands;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.config.ConfigFile;
import io.culver.standalone.config.Settings;
import io.culver.standalone.server.CulverServer;
import io.culver.testkit.EarlierVersion;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.proof.Proof;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The list of paused accounts, before an upgrade and after it. */
@Proof
class PausedAccountsIT {
    private static final String BASE = "dc=example,dc=org";

    @TempDir private Path folder;

    private static InMemoryDirectoryServer directory() throws Exception {
        var config = new InMemoryDirectoryServerConfig(BASE);
        config.setSchema(null);
        config.setListenerConfigs(
                InMemoryListenerConfig.createLDAPConfig(
                        "ldap", InetAddress.getLoopbackAddress(), 0, null));
        var directory = new InMemoryDirectoryServer(config);
        directory.add("dn: " + BASE, "objectClass: domain");
        for (String user : List.of("stays", "leaves")) {
            directory.add(
                    "dn: uid=" + user + "," + BASE,
                    "objectClass: person",
                    "uid: " + user,
                    "userPassword: secret");
        }
        directory.startListening();
        return directory;
    }

    private List<String> run(String words) {
        return Commands.run(0, (words + " --data=" + folder.resolve("data")).split(" "));
    }

    @Test
    void theLastReleaseShowsWhatThisOnePauses() throws Exception {
        Path script = Files.writeString(folder.resolve("script"), "redirect \"home@example.net\";");
        int port = CulverProcess.freePort();
        try (InMemoryDirectoryServer ldap = directory()) {
            String keys =
                    "culver: {ldap: {servers: 'ldap://127.0.0.1:%s', start-tls: false, base: '%s', add-accounts: true}}"
                            .formatted(ldap.getListenPort(), BASE);
            Path config = Files.writeString(folder.resolve("culver.yml"), keys);
            String[] serve = {
                "serve",
                "--config=" + config,
                "--data=" + folder.resolve("data"),
                "--port=" + port,
                "--insecure-plaintext-login"
            };
            Set<String> expected =
                    Set.of(
                            "ada (disabled): forward to \"home@example.net\", shares of INBOX",
                            "leaves (not in LDAP): forward to \"home@example.net\"");
            try (var earlier = CulverProcess.startIn(EarlierVersion.last().checkout(), serve)) {
                addAccounts(port);
                for (String user : List.of("ada", "info", "stays", "leaves")) {
                    run("sieve put " + user + " main " + script);
                    run("sieve activate " + user + " main");
                }
                run("mailbox share ada INBOX --with stays --rights lr");
                run("account shared info on");
                Stream.of("ada", "info", "quiet").forEach(it -> run("account disable " + it));
                ldap.delete("uid=leaves," + BASE);

                assertEquals(expected, Set.copyOf(run("account paused --config=" + config)));
                earlier.stop();
            }
            Map<String, Object> values = new HashMap<>(ConfigFile.read(config));
            values.put("culver.data", folder.resolve("data").toString());
            values.put("culver.imap.port", 0);
            values.put("culver.imap.insecure-plaintext-login", true);
            try (var _ = CulverServer.start(Settings.of(values))) {
                assertEquals(expected, Set.copyOf(run("account paused --config=" + config)));
                run("account confirm ada");
                run("account confirm leaves");
                assertEquals(List.of(), run("account paused --config=" + config));
            }
        }
    }

    private void addAccounts(int port) {
        try (var client = AdministrationClient.open(folder.resolve("data"))) {
            Stream.of("ada", "info", "quiet").forEach(it -> Commands.addAccount(client, it));
        }
        for (String user : List.of("stays", "leaves")) {
            try (var imap = ImapClient.connect(CulverProcess.loopback(port))) {
                imap.read();
                imap.login(user, "secret").orThrow();
            }
        }
    }
}
