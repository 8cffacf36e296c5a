package io.culver.standalone.whole;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.LoginName;
import io.culver.model.MailboxName;
import io.culver.operations.api.StoredFile;
import io.culver.operations.grpc.OperationsClient;
import io.culver.operations.task.AwaitTask;
import io.culver.operations.task.Task;
import io.culver.operations.transfer.ImportMail;
import io.culver.operations.transfer.Imported;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.transfer.grpc.AccountMail;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kills a server by SIGKILL in the middle of an import. Afterwards each message is there once. */
@Tag("proof")
class KillTasksIT {
    private static final int MESSAGES = 40_000;
    private static final LoginName ACCOUNT = new LoginName(CulverProcess.ACCOUNT);

    @TempDir private Path data;

    @Test
    void anImportGoesOn() throws IOException, InterruptedException {
        var mbox = new StringBuilder();
        for (int i = 0; i < MESSAGES; i++) {
            mbox.append("From a@b Thu Jan  1 00:00:00 2026\nSubject: %d\n\nText\n\n".formatted(i));
        }
        long task;
        try (CulverProcess culver = start();
                AdministrationClient client = AdministrationClient.open(data)) {
            var operations = new OperationsClient(client.channel());
            StoredFile file =
                    operations.upload(
                            "mail.mbox",
                            new ByteArrayInputStream(
                                    mbox.toString().getBytes(StandardCharsets.US_ASCII)));
            task =
                    operations.start(
                            ImportMail.of(ACCOUNT, MailboxName.INBOX, file, Optional.empty()));
            eventually(() -> messages(client) > 0);
            culver.kill();
        }
        try (CulverProcess _ = start();
                AdministrationClient client = AdministrationClient.open(data)) {
            Task latest;
            do {
                latest = client.run(new AwaitTask(task, Optional.empty()));
            } while (!latest.state().hasEnded());
            Imported result = latest.resultAs(Imported.class).orElseThrow();
            assertTrue(
                    latest.interruptions() == 1 && result.existing() > 0 && result.imported() > 0,
                    latest::toString);
            assertEquals(MESSAGES, messages(client));
        }
    }

    private static long messages(AdministrationClient client) {
        return new AccountMail(client.channel(), client.findAccount(ACCOUNT), new SecureRandom())
                .open(MailboxName.INBOX)
                .status()
                .messages();
    }

    private CulverProcess start() throws IOException, InterruptedException {
        return CulverProcess.start(
                "serve",
                "--store=embedded",
                "--data=" + data,
                "--port=" + CulverProcess.freePort(),
                "--insecure-plaintext-login",
                "--account=" + CulverProcess.ACCOUNT,
                "--password=" + CulverProcess.PASSWORD);
    }
}
