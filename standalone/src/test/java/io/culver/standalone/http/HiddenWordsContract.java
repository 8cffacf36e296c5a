package io.culver.standalone.http;

import static io.culver.standalone.http.WholeAccountContract.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.AccountId;
import io.culver.standalone.erasure.ScannedRows;
import io.culver.standalone.erasure.Traces;
import io.culver.testkit.Eventually;
import io.culver.testkit.bucket.FakeS3;
import io.culver.testkit.net.ReservedPort;
import io.culver.testkit.net.SmtpSink;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** By marker words: what a plain store shows of an account, an encrypted one does not. */
@Timeout(600)
abstract class HiddenWordsContract {
    static final List<String> WORDS =
            Stream.of(
                            "folder keyword annotation subject body expunged script undelivered absence signature forward person device program push phone"
                                    .split(" ", -1))
                    .map(MarkedAccount::word)
                    .toList();

    @TempDir Path folder;

    abstract Map<String, Object> storeSettings(String site);

    /** Searches the rows, files and backups of a store, while its server runs. */
    abstract Traces inStore(Traces traces, String site) throws IOException;

    @Test
    void onlyAPlainStoreShowsThem() throws Exception {
        Path key = Files.writeString(folder.resolve("key"), "Z".repeat(42) + "A=");
        assertEquals(
                Map.of(),
                use(
                                "encrypted",
                                Map.of(
                                        "culver.mailbox.master-keys",
                                        key.toString(),
                                        "culver.mailbox.encrypt-new-store",
                                        true))
                        .places());
        Traces plain = use("plain", Map.of());

        assertEquals(List.of(), plain.missing());
        for (String kind : List.of("row ", "file ", "index ")) {
            Set<String> places =
                    plain.places().getOrDefault(MarkedAccount.word("subject"), new TreeSet<>());
            assertTrue(places.stream().anyMatch(it -> it.startsWith(kind)), kind + places);
        }
    }

    private Traces use(String site, Map<String, Object> encryption) throws Exception {
        int relayPort = ReservedPort.next();
        try (var pushes = new PushService();
                var _ = new SmtpSink(relayPort, "SIZE 1000000");
                var bucket = new FakeS3()) {
            Map<String, Object> settings = new HashMap<>(storeSettings(site));
            settings.putAll(bucket.settings("culver.objects"));
            settings.putAll(WholeAccountContract.features(relayPort));
            settings.putAll(encryption);
            Path data = folder.resolve(site);
            Traces traces = new Traces().words(WORDS).words(MarkedAccount.ADDRESS);
            try (ServedApi api = JmapUser.serve(data, settings, Clock.systemUTC())) {
                var _ = new MarkedAccount(api, pushes);
                run(data, "objects move");
                run(data, "search rebuild " + MarkedAccount.NAME);
                ScannedRows rows = ScannedRows.of(api.server);
                AccountId id = rows.record(MarkedAccount.NAME).entry().account();
                Eventually.eventually(
                        () -> rows.core().mail().indexCopies().find(id).copy().isPresent());
                rows.core().mail().owners().evictAll(); // saves their checkpoints
                run(data, "account verify --content " + MarkedAccount.NAME);
                var _ = inStore(traces, site).inBucket(bucket);
            }
            // The whole data directory, with the search indexes, which are now all on the disk.
            try (Stream<Path> files = Files.walk(data)) {
                assertTrue(files.anyMatch(it -> it.toString().contains("segments_")), "no index");
            }
            return traces.inFiles(data);
        }
    }
}
