package io.culver.standalone.bucket;

import static io.culver.standalone.bucket.BucketServer.mail;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.testkit.bucket.FakeS3;
import io.culver.testkit.imap.ImapClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A bucket that goes wrong is noticed before the rows are gone. */
@Tag("slow")
class BucketTroubleTest {
    private static final List<byte[]> FEW =
            List.of(mail(1, 100), mail(2, 20_000), mail(3, 1_500_000));

    @TempDir private Path data;
    private final FakeS3 bucket = new FakeS3();

    BucketTroubleTest() throws IOException {}

    @AfterEach
    void stop() {
        bucket.close();
    }

    @Test
    void mailThatCannotBeReadKeepsTheRowsOfOtherMail() throws IOException {
        try (BucketServer server = new BucketServer(data, bucket, Map.of())) {
            server.fill(FEW);
            server.run("objects move");
        }
        Set<String> old =
                bucket.objects().contents().keySet().stream()
                        .filter(it -> it.contains("/"))
                        .collect(Collectors.toSet());
        bucket.archive(old::contains);
        try (BucketServer server = new BucketServer(data, bucket, Map.of());
                ImapClient client = server.inbox()) {
            assertTrue(client.command("FETCH 3 BODY[]").status().startsWith("NO [UNAVAILABLE]"));
            server.refuses("InvalidObjectState", "objects status");
            client.append("INBOX", mail(4, 100)).orThrow();
            server.refuses("archives objects", "objects move");
            bucket.archive(_ -> false);
            assertEquals(
                    "done: 0 messages written, 0 read back, 1 deleted from the store",
                    server.run("objects move").getLast());
        }
    }

    @Test
    void nothingMovesToABucketWhoseRuleDeletes() throws IOException {
        bucket.say(
                "versioning",
                "<VersioningConfiguration><Status>Enabled</Status></VersioningConfiguration>");
        bucket.say(
                "lifecycle",
                "<LifecycleConfiguration><Rule><Expiration><Days>90</Days></Expiration></Rule></LifecycleConfiguration>");
        try (BucketServer server = new BucketServer(data, bucket, Map.of())) {
            server.fill(FEW);
            server.refuses("has a rule that deletes objects", "objects move");
            bucket.say("lifecycle", "");
            String status = server.run("objects status").toString();
            assertTrue(
                    status.contains("keeps versions")
                            && status.contains("does not say whether it has rules"),
                    status);
        }
    }

    @Test
    void aReadWaitsForABucketThatAsksToSlowDown() throws IOException {
        try (BucketServer server = new BucketServer(data, bucket, Map.of())) {
            server.fill(FEW);
            server.run("objects move");
        }
        try (BucketServer server = new BucketServer(data, bucket, Map.of());
                ImapClient client = server.inbox()) {
            bucket.slowDown(8);
            String status = client.command("FETCH 3 BODY[]").status();
            assertTrue(status.startsWith("OK"), status);
        }
    }
}
