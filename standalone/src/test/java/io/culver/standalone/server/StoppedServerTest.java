package io.culver.standalone.server;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailboxName;
import io.culver.model.Secret;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.config.Settings;
import io.culver.testkit.Eventually;
import io.culver.transfer.mail.MailImport;
import io.culver.transfer.mailfile.MailSource;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A process may outlive a server, as it does after the warm-up. */
@Tag("slow")
class StoppedServerTest {
    @TempDir private Path folder;
    private int accounts;

    @Test
    void leavesTheHeap() throws IOException {
        WeakReference<AccountOwners> stopped = startAndStop();
        startAndStop(); // Micronaut's static fields keep the latest context

        Eventually.eventually(() -> {
            System.gc();
            return stopped.refersTo(null);
        });
    }

    @Test
    void leavesTheCountOfLogLinesToAnotherServer() throws IOException {
        try (CulverServer running = start("running")) {
            startAndStop();
            double before = warnings(running);
            running.logStart(); // warns that there are no credential-keys
            assertTrue(warnings(running) > before);
        }
    }

    private static double warnings(CulverServer server) {
        return server.meters().get("logback.events").tag("level", "warn").functionCounter().count();
    }

    @CanIgnoreReturnValue
    private WeakReference<AccountOwners> startAndStop() throws IOException {
        try (CulverServer server = start("stopped")) {
            importMail(server.administration().orElseThrow());
            return new WeakReference<>(server.node().orElseThrow().core().mail().owners());
        }
    }

    private void importMail(AdministrationClient client) throws IOException {
        AccountId account =
                client.addAccount(new LoginName("user" + ++accounts), Secret.of("correct horse"));
        Path file =
                Files.writeString(
                        folder.resolve("a.eml"),
                        "From: ada@example.org\nSubject: harbour\n\nText\n");
        var mail =
                new MailImport(
                        client,
                        account,
                        MailboxName.INBOX,
                        new Random(1),
                        _ -> {},
                        (_, reason) -> fail(reason));
        mail.read(MailSource.of(file, Clock.systemUTC()));
    }

    private CulverServer start(String name) throws IOException {
        return CulverServer.start(
                Settings.of(
                        Map.of(
                                "culver.store",
                                "embedded",
                                "culver.data",
                                folder.resolve(name).toString(),
                                "culver.imap.port",
                                0,
                                "culver.imap.insecure-plaintext-login",
                                true)));
    }
}
