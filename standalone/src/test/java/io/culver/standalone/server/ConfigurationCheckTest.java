package io.culver.standalone.server;

import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.standalone.config.ConfigFile;
import io.culver.standalone.config.ConfigurationException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The check of a configuration beside the cluster that it belongs to. */
@Tag("slow")
class ConfigurationCheckTest {
    @TempDir private Path data;

    private void check(String role, String target) throws IOException {
        ConfigurationCheck.run(
                Map.of(
                        "culver.role",
                        role,
                        "culver.store",
                        "memory",
                        "culver.data",
                        data.toString(),
                        "culver.imap.insecure-plaintext-login",
                        true,
                        "culver.mailbox.target",
                        target));
    }

    @ParameterizedTest
    @ValueSource(strings = {"mailbox", "search", "frontend-imap"})
    void callsNoMailboxNode(String role) throws IOException {
        try (var node =
                ServerSocketChannel.open()
                        .bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))) {
            node.configureBlocking(false);

            check(role, "127.0.0.1:" + node.socket().getLocalPort());

            try (var caller = node.accept()) {
                assertNull(caller, "the check has connected");
            }
        }
    }

    @Test
    void namesBothKeysThatWereRemoved() throws IOException {
        Path file =
                Files.writeString(
                        data.resolve("culver.yml"),
                        "culver: {embedded: {upgrade-format: true}, cassandra: {join-small-messages: true}}");

        String refusal =
                String.valueOf(
                        assertThrows(ConfigurationException.class, () -> ConfigFile.read(file))
                                .getMessage());

        assertTrue(
                refusal.contains(
                        "culver.cassandra.join-small-messages, culver.embedded.upgrade-format"),
                refusal);
    }

    @Test
    void stillNamesAMalformedTarget() {
        var refusal =
                assertThrows(ConfigurationException.class, () -> check("mailbox", "a:7143,b"));

        assertTrue(String.valueOf(refusal.getMessage()).contains("not host:port: b"));
    }
}
