package io.culver.imap;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.imap.admission.AdmissionConfig;
import io.culver.imap.host.CulverHost;
import io.culver.imap.limits.DrainConfig;
import io.culver.imap.limits.MessageLimitConfig;
import io.culver.imap.limits.Timeouts;
import io.culver.imap.limits.UploadConfig;
import io.culver.imap.netty.Proxies;
import io.culver.imap.protocol.LoginConfig;
import io.culver.model.NameForm;
import io.culver.testkit.imap.ImapClient;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Disabled features are neither announced nor available.
 *
 * <p>Rule L18.
 */
class DisabledFeaturesTest {

    private static final CulverHost HOST = new CulverHost(minimalConfig());

    private ImapClient client;

    private static ImapConfig minimalConfig() {
        return new ImapConfig(
                InetAddress.getLoopbackAddress(),
                OptionalInt.of(0),
                OptionalInt.empty(),
                Optional.empty(),
                true,
                false,
                false,
                LoginConfig.STANDARD,
                new Proxies(List.of(), List.of(), List.of()),
                AdmissionConfig.STANDARD,
                Timeouts.STANDARD,
                new UploadConfig(UploadConfig.STANDARD.message(), false),
                MessageLimitConfig.UNLIMITED,
                DrainConfig.AT_ONCE,
                NameForm.STANDARD,
                Optional.empty(),
                List.of());
    }

    @BeforeEach
    void connect() {
        HOST.newAccount();
        client = HOST.connect();
        assertAnnouncesNoneOf(client.read().text());
    }

    @AfterEach
    void close() {
        client.close();
    }

    @AfterAll
    static void stop() {
        HOST.close();
    }

    @Test
    void areUnavailableBeforeLogin() {
        assertAnnouncesNoneOf(announced());
        assertFalse(client.command("STARTTLS").isOk());
        assertTrue(client.command("NOOP").isOk());
    }

    @Test
    void areUnavailableAfterLogin() {
        HOST.login(client);
        assertAnnouncesNoneOf(announced());
        client.command("SELECT INBOX").orThrow();
        assertBad("UNAUTHENTICATE");
        assertBad("SEARCH UIDBEFORE 3");
        client.sendLine("a APPEND INBOX {4097+}\r\n" + "x".repeat(4097));
        assertTrue(client.readTo("a", _ -> {}).startsWith("a BAD [TOOBIG]"));
        assertTrue(client.command("CHECK").isOk());
    }

    private String announced() {
        return client.command("CAPABILITY").orThrow().untagged().getFirst().text();
    }

    private static void assertAnnouncesNoneOf(String line) {
        List<String> names = Stream.of(line.split("[ =\\]]", -1)).toList();
        for (String off : List.of("STARTTLS", "UNAUTHENTICATE", "LITERAL+", "MESSAGELIMIT")) {
            assertFalse(names.contains(off), line);
        }
    }

    private void assertBad(String command) {
        String status = client.command(command).status();
        assertTrue(status.startsWith("BAD"), status);
    }
}
