package io.culver.faults.nemesis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.culver.faults.storm.StormClock;
import io.culver.model.LoginName;
import io.culver.model.MailboxName;
import io.culver.perf.service.AccountUpload;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.testkit.net.LmtpClient;
import io.culver.testkit.net.Postfix;
import io.culver.testkit.proof.Proof;
import io.culver.testkit.proof.ProofSize;
import io.culver.transfer.mail.MailExport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Postfix delivers while mailbox nodes and Cassandra nodes are killed: each message arrives once,
 * and none is returned.
 */
@Proof
@Isolated // beside the clusters of StormIT, a killed Cassandra node takes minutes to start
class DeliveryIT {
    private static final int MESSAGES =
            Integer.getInteger("delivery.messages", ProofSize.of(500, 10_000));
    private static final int ACCOUNTS =
            Integer.getInteger("delivery.accounts", ProofSize.of(50, 1_000));

    /** Each tenth message is for this many accounts, others are for one. */
    private static final int RECIPIENTS = 3;

    /** Clients that send mail to Postfix. */
    private static final int SENDERS = 4;

    private static final List<Fault> FAULTS = List.of(Fault.F2, Fault.F4);
    private static final Duration CALM = Duration.ofSeconds(5);
    private static final Duration LENGTH = Duration.ofSeconds(3);
    private static final Duration LIMIT = Duration.ofMinutes(40);

    @TempDir private Path folder;

    @Test
    void eachMessageArrivesOnce() throws Exception {
        assumeTrue(Postfix.isUsable(), "postfix is not installed, or this user is not root");
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
        var size = new ClusterSetting(3, 2, 1, 1, false);
        Path data = Files.createDirectory(folder.resolve("cluster"));
        try (var cluster = StormCluster.start(size, FAULTS, data);
                var postfix =
                        new Postfix(
                                Files.createDirectory(folder.resolve("postfix")),
                                cluster.startLmtp())) {
            addAccounts(cluster);
            deliverAmidFaults(postfix, cluster);
            assertEquals(List.of(), postfix.logged("status=bounced"));
            assertTrue(postfix.isIdle(), "mail still waits after " + LIMIT);
            System.out.printf(
                    "%s deliveries, %s of them repeated%n",
                    postfix.logged("status=sent").size(), postfix.logged("status=deferred").size());
            assertEachArrivedOnce(cluster);
        }
    }

    private static String address(int account) {
        return "u" + account + "@example.org";
    }

    private static List<Integer> recipients(int message) {
        return IntStream.range(0, message % 10 == 0 ? RECIPIENTS : 1)
                .mapToObj(i -> (message + i) % ACCOUNTS)
                .toList();
    }

    private static void addAccounts(StormCluster cluster) {
        try (AdministrationClient client = cluster.administration()) {
            var upload =
                    new AccountUpload(
                            client,
                            (account, reason) -> {
                                throw new IllegalStateException(account + ": " + reason);
                            });
            for (int i = 0; i < ACCOUNTS; i++) {
                upload.addWithHash(address(i), "*");
            }
            upload.flush();
        }
    }

    /** Sends a part of the mail for each fault, so that both happen while mail is delivered. */
    private static void deliverAmidFaults(Postfix postfix, StormCluster cluster) throws Exception {
        long end = System.nanoTime() + LIMIT.toNanos();
        var nemesis =
                new Nemesis(cluster, LENGTH, new SplittableRandom(42), new StormClock(), _ -> {});
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int part = 0; part < FAULTS.size(); part++) {
                int first = part * MESSAGES / FAULTS.size();
                int last = (part + 1) * MESSAGES / FAULTS.size();
                List<Future<?>> sending = new ArrayList<>();
                for (int i = 0; i < SENDERS; i++) {
                    int from = first + i;
                    sending.add(threads.submit(() -> send(postfix, from, last)));
                }
                nemesis.once(List.of(FAULTS.get(part)), Duration.ZERO, () -> {});
                for (Future<?> each : sending) {
                    each.get();
                }
            }
        }
        nemesis.run(FAULTS, CALM, () -> !isIdle(postfix) && System.nanoTime() < end);
    }

    private static boolean isIdle(Postfix postfix) {
        try {
            return postfix.isIdle();
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Void send(Postfix postfix, int from, int end) throws IOException {
        try (LmtpClient client = postfix.connect()) {
            for (int message = from; message < end; message += SENDERS) {
                client.play("C: MAIL FROM:<eve@example.com>\nS: 250");
                for (int account : recipients(message)) {
                    client.play("C: RCPT TO:<" + address(account) + ">\nS: 250");
                }
                client.play("C: DATA\nS: 354\nC: Subject: " + message + "\nC:\nC: .\nS: 250");
            }
        }
        return null;
    }

    private static void assertEachArrivedOnce(StormCluster cluster) {
        List<List<Integer>> expected =
                IntStream.range(0, ACCOUNTS)
                        .<List<Integer>>mapToObj(_ -> new ArrayList<>())
                        .toList();
        for (int message = 0; message < MESSAGES; message++) {
            for (int account : recipients(message)) {
                expected.get(account).add(message);
            }
        }
        try (AdministrationClient client = cluster.administration()) {
            for (int account = 0; account < ACCOUNTS; account++) {
                var subjects = new Subjects();
                var export =
                        new MailExport(
                                client,
                                client.findAccount(new LoginName(address(account))),
                                subjects,
                                new SplittableRandom(),
                                _ -> {},
                                (what, reason) -> {
                                    throw new AssertionError(what + ": " + reason);
                                });
                export.mailboxes().stream()
                        .filter(mailbox -> mailbox.name().equals(MailboxName.INBOX))
                        .forEach(export::write);
                assertEquals(expected.get(account), subjects.sorted(), address(account));
            }
        }
    }
}
