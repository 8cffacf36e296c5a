package io.culver.imap.extension.i18nlevel;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.imap.ImapConfig;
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
import io.culver.testkit.transcript.Transcripts;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Runs the transcripts that need I18NLEVEL=1. RFC 5255 §4 */
class I18nLevelTest {

    private static final CulverHost HOST =
            new CulverHost(
                    new ImapConfig(
                            InetAddress.getLoopbackAddress(),
                            OptionalInt.of(0),
                            OptionalInt.empty(),
                            Optional.empty(),
                            true,
                            true,
                            true,
                            LoginConfig.STANDARD,
                            new Proxies(List.of(), List.of(), List.of()),
                            AdmissionConfig.STANDARD,
                            Timeouts.STANDARD,
                            UploadConfig.STANDARD,
                            MessageLimitConfig.UNLIMITED,
                            DrainConfig.AT_ONCE,
                            NameForm.STANDARD,
                            Optional.empty(),
                            List.of()));

    @TestFactory
    Stream<DynamicTest> comparesByCasemap() {
        return Transcripts.in(Path.of("src/test/transcripts/i18nlevel"), HOST);
    }

    /** RFC 5255 §4.3 */
    @Test
    void isAnnouncedAfterTheLogin() {
        HOST.newAccount();
        try (ImapClient client = HOST.connect()) {
            assertFalse(client.read().text().contains("I18NLEVEL"));
            HOST.login(client);
            String after = client.command("CAPABILITY").orThrow().untagged().getFirst().text();
            assertTrue(after.contains(" I18NLEVEL=1"), after);
        }
    }

    @AfterAll
    static void stop() {
        HOST.close();
    }
}
