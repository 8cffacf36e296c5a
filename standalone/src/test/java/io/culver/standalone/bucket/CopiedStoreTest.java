package io.culver.standalone.bucket;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.testkit.bucket.FakeS3;
import io.culver.testkit.imap.ImapClient;
import io.micrometer.core.instrument.Counter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A plain copy of a data directory has no mark, and the same tokens and settings. */
@Tag("slow")
class CopiedStoreTest {
    private static final Map<String, Object> HASTY =
            Map.of("round", "0s", "audit", "0s", "keep", "0s");
    private static final List<byte[]> MAIL = List.of(BucketServer.mail(1, 5000));
    private static final String KEEPS = "keeps unused objects until";

    @TempDir private Path folder;

    @Test
    void anErasureThereLeavesTheMailOfAStoppedOriginal() throws IOException, InterruptedException {
        Path original = folder.resolve("original");
        Path copied = folder.resolve("copy");
        try (var bucket = new FakeS3()) {
            try (var server = new BucketServer(original, bucket, HASTY)) {
                server.fill(MAIL);
                server.run("objects move");
            }
            try (var server = new BucketServer(original, bucket, HASTY)) {
                assertFalse(server.run("objects status").toString().contains(KEEPS));
            }
            var cp = new ProcessBuilder("cp", "-a", original.toString(), copied.toString());
            assertEquals(0, cp.start().waitFor());

            try (var copy = new BucketServer(copied, bucket, HASTY)) {
                copy.run("account delete ada --now");
                // One whole round notes an unnamed object, and the next one would delete it.
                Counter rounds = copy.meters().counter("culver_objects_rounds_total");
                double before = rounds.count();
                eventually(() -> rounds.count() >= before + 3);
                assertTrue(copy.run("objects status").toString().contains(KEEPS));
            }

            try (var server = new BucketServer(original, bucket, HASTY);
                    ImapClient client = server.inbox()) {
                BucketServer.assertMail(MAIL, client);
                server.run("objects move");
            }
        }
    }
}
