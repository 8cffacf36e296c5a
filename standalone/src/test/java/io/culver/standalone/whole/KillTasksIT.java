package io.culver.standalone.whole;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.LoginName;
import io.culver.model.MailboxName;
import io.culver.node.feature.transfer.ImportMail;
import io.culver.node.feature.transfer.Imported;
import io.culver.node.frame.api.StoredFile;
import io.culver.node.frame.grpc.OperationsClient;
import io.culver.node.frame.task.AwaitTask;
import io.culver.node.frame.task.Task;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.testkit.cassandra.CassandraNode;
import io.culver.testkit.proof.Proof;
import io.culver.transfer.grpc.AccountMail;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Interrupts a node in the middle of an import. Afterwards each message is there once. */
@Proof
class KillTasksIT {
    private static final LoginName ACCOUNT = new LoginName(CulverProcess.ACCOUNT);

    @TempDir private Path data;

    @Test
    void anImportGoesOnAfterARestart() throws IOException, InterruptedException {
        int count = 40_000;
        long task;
        try (CulverProcess culver = start();
                AdministrationClient client = AdministrationClient.open(data)) {
            task = beginImport(client, count);
            culver.kill();
        }
        try (CulverProcess _ = start();
                AdministrationClient client = AdministrationClient.open(data)) {
            awaitContinued(client, task);
            assertEquals(count, messages(client));
        }
    }

    /** The first node hangs for over a minute, and wakes up with messages that it had read. */
    @Test
    void anotherNodeContinuesTheImportOfOneThatHangs() throws IOException, InterruptedException {
        int count = 10_000;
        int first = CulverProcess.freePort();
        int second = CulverProcess.freePort();
        try (var cluster = new Cluster(data, CassandraNode.shared(), "tasks")) {
            CulverProcess hanging = cluster.startMailbox(first);
            try (AdministrationClient client = connect(first)) {
                long task = beginImport(client, count);
                hanging.pause();
                cluster.startMailbox(second);
                try (AdministrationClient other = connect(second)) {
                    Task ended = awaitContinued(other, task);
                    assertEquals(count, messages(other));

                    hanging.resume();
                    assertEquals(ended, awaitContinued(client, task));
                    hanging.stop(); // waits for its tasks

                    assertEquals(ended, awaitContinued(other, task));
                    assertEquals(count, messages(other));
                }
            }
        }
    }

    private AdministrationClient connect(int port) throws IOException {
        return AdministrationClient.open(Cluster.data(data, "mailbox", port, 0));
    }

    /** Returns the task's number when its first messages are stored. */
    private static long beginImport(AdministrationClient client, int count) throws IOException {
        var mbox = new StringBuilder();
        for (int i = 0; i < count; i++) {
            mbox.append("From a@b Thu Jan  1 00:00:00 2026\nSubject: %s\n\nText\n\n".formatted(i));
        }
        var operations = new OperationsClient(client.channel());
        StoredFile file =
                operations.upload(
                        "mail.mbox",
                        new ByteArrayInputStream(
                                mbox.toString().getBytes(StandardCharsets.US_ASCII)));
        long task =
                operations.start(ImportMail.of(ACCOUNT, MailboxName.INBOX, file, Optional.empty()));
        eventually(() -> messages(client) > 0);
        return task;
    }

    private static Task awaitContinued(AdministrationClient client, long task) {
        Task latest;
        do {
            latest = client.run(new AwaitTask(task, Optional.empty()));
        } while (!latest.state().hasEnded());
        Imported result = latest.resultAs(Imported.class).orElseThrow();
        assertTrue(
                latest.interruptions() == 1 && result.existing() > 0 && result.imported() > 0,
                latest::toString);
        return latest;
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
