package io.culver.standalone.http;

import static io.culver.standalone.http.MarkedAccount.DOMAIN;
import static io.culver.standalone.http.MarkedAccount.NAME;
import static io.culver.standalone.http.MarkedAccount.NEIGHBOUR;
import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.Deletion;
import io.culver.accounts.store.DirectorySlice;
import io.culver.mailbox.MailboxService;
import io.culver.model.AccountId;
import io.culver.node.MailboxNode;
import io.culver.node.feature.standby.ShowSite;
import io.culver.node.feature.standby.SiteStatus;
import io.culver.standalone.console.LateClock;
import io.culver.standalone.erasure.ScannedRows;
import io.culver.standalone.erasure.Traces;
import io.culver.testkit.bucket.FakeS3;
import io.culver.testkit.cassandra.CassandraNode;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.net.ReservedPort;
import io.culver.testkit.net.SmtpSink;
import io.culver.testkit.proof.Proof;
import io.micrometer.core.instrument.Counter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A legal hold outlasts every deletion and the loss of the primary. Both sites have Cassandra and a
 * bucket.
 */
@Timeout(900)
@Proof
class LegalHoldOnCassandraIT {
    private static final String SOUTH = "south";
    private static final String NORTH = "north";

    @TempDir Path folder;
    private final LateClock clock = new LateClock();
    private final int relayPort = ReservedPort.next();
    private final int southPort = ReservedPort.next();
    private final List<String> messages = new ArrayList<>();
    private Duration passed = Duration.ZERO;

    @Test
    void keepsEveryMessageUntilTheReleaseAndNothingAfterIt() throws Exception {
        try (var bucket = new FakeS3();
                ServedApi north = serve(NORTH, ReservedPort.next(), bucket)) {
            MailboxNode node = north.server.node().orElseThrow();
            AccountId id = holdDestroyAndLosePrimary(north);
            run(NORTH, "site promote --force");
            run(NORTH, "site give-up --all");
            advance(Duration.ofDays(365));
            // The neighbour has no hold, and shows that sweeping works.
            eventually(() -> sweep(node.core()).equals(List.of(id)));
            WholeAccountContract.letExpire(north, clock);
            Counter rounds = node.core().node().meters().counter("culver_objects_rounds_total");
            double before = rounds.count();
            collectUntil(() -> rounds.count() >= before + 2);
            assertEquals(List.of(), new Traces().id(id.value()).inBucket(bucket).missing());

            Path export = folder.resolve("evidence.zip");
            // The rescue was given up, so the export cannot know that it has all.
            String output =
                    WholeAccountContract.run(
                            1, folder.resolve(NORTH), "hold export order-17 --output=" + export);
            assertTrue(
                    output.contains("a forced promotion may have left")
                            && output.contains("; 1 unreadable"),
                    output);
            assertEquals(messages.stream().sorted().toList(), messagesIn(export));
            assertFalse(inStore().places().isEmpty());

            release(node, id);
            eventually(() -> sweep(node.core()).isEmpty());
            run(NORTH, "domain remove " + DOMAIN);
            collectUntil(() -> new Traces().id(id.value()).inBucket(bucket).places().isEmpty());
            advance(Duration.ofDays(92));
            WholeAccountContract.letExpire(north, clock);
        }
        assertEquals(Map.of(), inStore().inFiles(folder.resolve(NORTH)).places());
    }

    private AccountId holdDestroyAndLosePrimary(ServedApi north) throws Exception {
        try (var pushes = new PushService();
                var _ = new SmtpSink(relayPort, "SIZE 1000000");
                var bucket = new FakeS3();
                ServedApi south = serve(SOUTH, southPort, bucket)) {
            Path invitation =
                    Files.writeString(folder.resolve("invitation"), run(SOUTH, "site add north"));
            var account = new MarkedAccount(south, pushes);
            messages.addAll(account.messages);
            AccountId id = ScannedRows.of(south.server).record(NAME).entry().account();
            run(SOUTH, "objects move");
            run(NORTH, "site follow 127.0.0.1:" + southPort + " --invitation " + invitation);
            // The first comparison can take longer than one wait.
            for (int percent : List.of(25, 50, 75)) {
                eventually(
                        () -> north.run(new ShowSite()).percentCompared().orElse(100) >= percent);
            }
            awaitPass(north);
            run(NORTH, "objects move");
            String placed = run(SOUTH, "hold add order-17 " + NAME);
            assertFalse(placed.contains("does not have the hold"), placed);

            // The standby hears of the last message only when the account is gone.
            run(NORTH, "site pause");
            addLastMessageAndEmpty(south);
            run(SOUTH, "account retention " + NAME + " 0d");
            run(SOUTH, "account delete --now " + NAME);
            run(SOUTH, "account delete --now " + NEIGHBOUR);
            run(NORTH, "site resume");
            awaitPass(north);
            return id;
        }
    }

    private void addLastMessageAndEmpty(ServedApi south) {
        messages.add("Subject: last\r\n\r\n" + MarkedAccount.word("body") + "\r\n");
        try (ImapClient client = south.imap(NAME)) {
            client.append("INBOX", messages.getLast().getBytes(StandardCharsets.US_ASCII))
                    .orThrow();
            for (String mailbox : List.of("INBOX", "Drafts", "Restored")) {
                client.command("SELECT " + mailbox).orThrow();
                client.command("UID STORE 1:* +FLAGS (\\Deleted)").orThrow();
                client.command("EXPUNGE").orThrow();
            }
        }
    }

    private void awaitPass(ServedApi north) {
        Instant now = clock.instant();
        eventually(() -> {
            SiteStatus status = north.run(new ShowSite());
            return status.leftOut() == 0 && status.complete().filter(now::isBefore).isPresent();
        });
    }

    private void release(MailboxNode node, AccountId id) {
        run(NORTH, "hold release order-17");
        // The round of a site reads all 4,096 sections, which would take minutes for a month.
        var slice =
                new DirectorySlice(
                        Integer.parseInt(id.toString().substring(0, 3), 16) % DirectorySlice.COUNT);
        for (int day = 0; day < 30; day++) {
            node.holds().countReleases();
            node.sites().holds().count(slice, clock.instant());
            advance(Duration.ofDays(1));
        }
        assertEquals(List.of(id), sweep(node.core()));
        node.holds().countReleases();
        node.sites().rounds().forEach(it -> WholeAccountContract.runOnce(node, it));
    }

    /** Removes the deleted accounts that are due, and returns the others. */
    private static List<AccountId> sweep(MailboxService core) {
        AccountDirectory directory = core.accounts().store().directory();
        List<Deletion> all = new ArrayList<>();
        directory.forEachDeletion(all::add);
        for (Deletion it : all) {
            if (core.mail().owners().retention().isBeyond(it.entry().account(), it.time())) {
                core.removal().remove(it, () -> {});
            }
        }
        return all.stream()
                .map(it -> it.entry().account())
                .filter(it -> directory.findDeletion(it).isPresent())
                .toList();
    }

    /**
     * A node deletes no object while its clock differs from the bucket's, which a test cannot set.
     */
    private void collectUntil(Callable<Boolean> condition) {
        clock.lag(Duration.ZERO);
        eventually(condition);
        clock.lag(passed.negated());
    }

    private void advance(Duration time) {
        passed = passed.plus(time);
        clock.lag(passed.negated());
    }

    private static List<String> messagesIn(Path export) throws IOException {
        List<String> found = new ArrayList<>();
        try (var zip = new ZipFile(export.toFile())) {
            for (ZipEntry it :
                    zip.stream().filter(entry -> entry.getName().endsWith(".eml")).toList()) {
                found.add(
                        new String(
                                zip.getInputStream(it).readAllBytes(),
                                StandardCharsets.ISO_8859_1));
            }
        }
        return found.stream().sorted().toList();
    }

    /** Without the account's id, which stays after a forced promotion. */
    private static Traces inStore() {
        return new Traces()
                .words(MarkedAccount.CARRIED)
                .words(MarkedAccount.LEFT)
                .inKeyspace(CassandraNode.shared(), "whole_" + NORTH);
    }

    private ServedApi serve(String site, int port, FakeS3 bucket) throws IOException {
        Map<String, Object> settings = new HashMap<>(WholeAccountOnCassandraIT.keyspaceOf(site));
        settings.putAll(bucket.settings("culver.objects"));
        settings.putAll(WholeAccountContract.features(relayPort));
        settings.put("culver.site.port", port);
        settings.put("culver.holds.four-eyes", false);
        return JmapUser.serve(folder.resolve(site), settings, clock);
    }

    private String run(String site, String command) {
        return WholeAccountContract.run(folder.resolve(site), command);
    }
}
