package io.culver.standalone.filter;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.unboundid.ldap.listener.InMemoryDirectoryServer;
import com.unboundid.ldap.listener.InMemoryDirectoryServerConfig;
import com.unboundid.ldap.listener.InMemoryListenerConfig;
import io.culver.standalone.Commands;
import io.culver.standalone.server.CulverServer;
import io.culver.testkit.net.LmtpClient;
import io.culver.testkit.net.SmtpSink;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The forward of a user whom the LDAP directory has lost. */
@Tag("slow")
class LeaverFiltersTest {
    private static final String BASE = "dc=example,dc=org";
    private static final String ENTRY = "uid=ada," + BASE;

    @TempDir private Path data;

    private static InMemoryDirectoryServer directory() throws Exception {
        var config = new InMemoryDirectoryServerConfig(BASE);
        config.setSchema(null);
        config.setListenerConfigs(
                InMemoryListenerConfig.createLDAPConfig(
                        "ldap", InetAddress.getLoopbackAddress(), 0, null));
        var directory = new InMemoryDirectoryServer(config);
        directory.add("dn: " + BASE, "objectClass: domain");
        directory.add("dn: " + ENTRY, "objectClass: person", "uid: ada");
        directory.startListening();
        return directory;
    }

    private CulverServer serve(InMemoryDirectoryServer ldap, SmtpSink relay) throws IOException {
        return Commands.serve(
                data,
                Map.of(
                        "culver.store",
                        "memory",
                        "culver.lmtp.enabled",
                        true,
                        "culver.lmtp.port",
                        0,
                        "culver.lmtp.relay",
                        "127.0.0.1:" + relay.address().getPort(),
                        "culver.ldap.servers",
                        "ldap://127.0.0.1:" + ldap.getListenPort(),
                        "culver.ldap.start-tls",
                        false,
                        "culver.ldap.base",
                        BASE,
                        "culver.ldap.add-accounts",
                        true));
    }

    private List<String> run(String words) {
        return Commands.run(0, (words + " --data=" + data).split(" "));
    }

    private static void deliver(LmtpClient mta) throws IOException {
        assertTrue(
                mta.deliver("ada@example.org", "Subject: offer\r\n\r\n".getBytes(US_ASCII))
                        .startsWith("250"));
    }

    @Test
    void isPausedUntilAnAdministratorConfirmsIt(@TempDir Path folder) throws Exception {
        Path script = Files.writeString(folder.resolve("script"), "redirect \"home@example.net\";");
        try (InMemoryDirectoryServer ldap = directory();
                var relay = new SmtpSink(0);
                CulverServer server = serve(ldap, relay);
                var mta = new LmtpClient(server.lmtp().orElseThrow().address())) {
            mta.greet();
            deliver(mta);
            run("sieve put ada main " + script);
            run("sieve activate ada main");
            deliver(mta);
            assertEquals(1, relay.accepted().size());

            ldap.delete(ENTRY);
            // This asks the directory at once, and a delivery only after a minute.
            assertEquals(
                    List.of("paused: forward to \"home@example.net\""),
                    run("account confirm ada --preview"));
            deliver(mta);
            assertEquals(1, relay.accepted().size());

            run("account confirm ada");
            deliver(mta);
            assertEquals(2, relay.accepted().size());
        }
    }
}
