package io.culver.standalone.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.standalone.operator.UndatedBucket;
import io.culver.testkit.proof.Proof;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * {@code -Dkeys.seed=N} runs another seed, and {@code -Dkeys.months=N} a shorter time. The last
 * kinds of rows come with the restore in the seventh month.
 */
@Proof
class KeyYearsTest {
    private static final int MONTHS = Integer.getInteger("keys.months", 36);

    /** The kinds of rows that the simulation lacks, by the reason. */
    private static final Map<String, String> EXCUSED =
            Map.of(
                    "only releases from before encryption add them",
                    "access-XYZ, file, import-source, receiver",
                    "only Cassandra has them; EncryptionOnCassandraIT rotates with them",
                    "deleted-as ID, deleted-in ID, setting-time-HASH",
                    "they need a standby; RotatedSitesTest rotates with them",
                    String.join(", ", RotatedSitesTest.KINDS),
                    "only a change of role on Cassandra writes it, and it is never encrypted",
                    "site-notice",
                    "only an interrupted arrival or rescue leaves them, and they are never encrypted",
                    "arriving-XYZ, site-rescue");

    @Test
    @Timeout(value = 45, unit = TimeUnit.MINUTES)
    void noMailBecomesUnreadableButWhatWasErased(@TempDir Path folder) throws Exception {
        long seed = Long.getLong("keys.seed", 1);
        try (var bucket = new UndatedBucket();
                var others = new OtherServers(folder);
                var server = new KeyedServer(folder, settings(bucket, others))) {
            var years = new KeyYears(seed, folder, server, others);
            try {
                for (int month = 1; month <= MONTHS; month++) {
                    years.passMonth();
                }
                assertEquals(Math.max(0, MONTHS - 3), years.checkShredding());
                years.rehearse(IntStream.rangeClosed(1, MONTHS).boxed().toList());
                others.checkAtTheEnd(server);
            } catch (AssertionError | RuntimeException failure) {
                throw new AssertionError(
                        "seed " + seed + "\n" + String.join("\n", years.story), failure);
            }
            Set<String> excused = new TreeSet<>();
            EXCUSED.values().forEach(it -> excused.addAll(List.of(it.split(", ", -1))));
            assertEquals(excused, years.rows.unmet(), "RowKinds must give the store all others");
        }
    }

    private static Map<String, Object> settings(UndatedBucket bucket, OtherServers others) {
        Map<String, Object> settings = new HashMap<>(others.settings());
        settings.put("culver.objects.keep", "1200d"); // for the oldest backup
        settings.put("culver.objects.endpoint", bucket.endpoint());
        settings.put("culver.holds.four-eyes", true);
        settings.put("culver.console.notice-from", RowKinds.NOTICE_FROM);
        return settings;
    }
}
