package io.culver.standalone.bucket;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.Octets;
import io.culver.standalone.Commands;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.server.CulverServer;
import io.culver.testkit.bucket.FakeS3;
import io.culver.testkit.imap.ImapClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Restores and unpacks, where the simulated operator does not look. */
@Tag("slow")
class GoingBackTest {
    @TempDir private Path folder;

    private String culver(int exit, String site, String command) {
        return Commands.output(exit, (command + " --data=" + folder.resolve(site)).split(" ", -1));
    }

    private CulverServer serve(String site) throws IOException {
        return Commands.serve(folder.resolve(site));
    }

    private void addAda(String site) {
        try (AdministrationClient administration =
                AdministrationClient.open(folder.resolve(site))) {
            Commands.addAccount(administration, "ada");
        }
    }

    private static void append(CulverServer server, int count) {
        try (ImapClient client = Commands.logIn(server, "ada")) {
            for (int i = 0; i < count; i++) {
                client.append("INBOX", BucketServer.mail(i, 100)).orThrow();
            }
        }
    }

    private static void assertHas(String expected, String output) {
        assertTrue(output.contains(expected), output);
    }

    @Test
    void aCopyOnlyReadsItsBucketAndSaysSo() throws IOException {
        try (var bucket = new FakeS3();
                var original = new BucketServer(folder.resolve("a"), bucket, Map.of())) {
            original.fill(List.of(BucketServer.mail(1, 5000)));
            original.run("objects move");
            original.run("backup " + folder.resolve("copy/store"));
            try (ImapClient client = original.inbox()) {
                client.append("INBOX", BucketServer.mail(2, 5000)).orThrow();
            }
            Map<String, Octets> before = Map.copyOf(bucket.objects().contents());
            try (var copy =
                            new BucketServer(
                                    folder.resolve("copy"),
                                    bucket,
                                    Map.of("keep", "0s", "audit", "0s"));
                    ImapClient client = copy.rehearsing().inbox()) {
                BucketServer.assertMail(List.of(BucketServer.mail(1, 5000)), client);
                copy.refuses("another copy of this store", "objects move");
                assertHas("copy of a backup since", copy.run("cluster status").toString());
                assertEquals(before, bucket.objects().contents());
                copy.run("account resync --all");
                assertFalse(copy.run("cluster status").toString().contains("copy of a backup"));
            }
            original.run("objects move");
        }
    }

    @Test
    void aPollerLearnsThatItsNumberIsOfAnotherLife() throws IOException {
        try (CulverServer server = serve("a")) {
            addAda("a");
            culver(0, "a", "backup " + folder.resolve("b/store"));
            append(server, 20);
            culver(0, "a", "event list ada --since=20");
        }
        try (CulverServer server = serve("b")) {
            culver(0, "b", "cluster adopt");
            append(server, 30);
            assertHas("restored to an earlier state", culver(1, "b", "event list ada --since=20"));
        }
    }

    @Test
    void aMoveOfAllNamesWhatStaysBehind() throws IOException {
        try (CulverServer _ = serve("a");
                CulverServer _ = serve("b")) {
            addAda("a");
            culver(0, "a", "account acts-for-others ada on");
            culver(0, "a", "mailbox share ada INBOX --with=anyone --rights=lr");
            String said = culver(0, "a", "account move --all --to=" + folder.resolve("b"));
            Stream.of(
                            "dropped: acts-for-others",
                            "of anyone on INBOX",
                            "domains",
                            "scripts for all users")
                    .forEach(it -> assertHas(it, said));
        }
    }

    @Test
    void aPackOfTheLastReleaseIsUnpacked() throws IOException {
        try (CulverServer server = serve("a");
                ImapClient client =
                        ImapClient.connect(
                                server.frontend().orElseThrow().address().orElseThrow())) {
            culver(0, "a", "account unpack src/test/past/c3b18df4/ada.culver");
            culver(0, "a", "account verify ada --content");
            client.read();
            client.login("ada@example.org", "a long enough secret").orThrow();
            assertHas(
                    "(MESSAGES 2)",
                    client.command("STATUS INBOX (MESSAGES)")
                            .orThrow()
                            .untagged()
                            .getFirst()
                            .text());
        }
    }
}
