package io.culver.standalone.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.standalone.operator.UndatedBucket;
import io.culver.testkit.proof.Proof;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code -Dkeys.seed=N} runs another seed, and {@code -Dkeys.months=N} a shorter time. */
@Proof
class KeyYearsTest {
    private static final int MONTHS = Integer.getInteger("keys.months", 36);

    /** The kinds of rows that the simulation lacks, by the reason. */
    private static final Map<String, String> EXCUSED =
            Map.of(
                    "only earlier releases write them", "access-XYZ, file, import-source, receiver",
                    "they need Cassandra", "deleted-as ID, deleted-in ID, setting-time-HASH",
                    "they need a standby",
                            "lingering-hold-XYZ, site, site-changed ACCOUNT, site-key-XYZ, site-left-out/PART, site-notice, "
                                    + "site-passes, site-rescue, site-rescued-XYZ, site-suspension, site-used-XYZ",
                    "they need another server",
                            "import-source/HASH, journal-ldap-XYZ, journal-left-XYZ, journal-oidc-XYZ, ldap-holders PART, "
                                    + "moved-XYZ, mta-logins PART, unconfirmed-groups HASH",
                    "they need a webhook that is called",
                            "journal-sent RECEIVER, receiver-error, receiver-error @DOMAIN",
                    "they exist only while an operation runs",
                            "arriving-XYZ, intents/SLICE, replaced-XYZ, task-node, tasks-of ACCOUNT",
                    "the scan shows them as the index of people", "hidden DIGEST",
                    "no step causes them",
                            "figures-of-slices, journal-aliases PART DOMAIN, journal-deleted-XYZ, journal-former-XYZ, "
                                    + "matter-requests ID, notice-XYZ, waiting-addresses/PART");

    @Test
    @Timeout(value = 45, unit = TimeUnit.MINUTES)
    void noMailBecomesUnreadableButWhatWasErased(@TempDir Path folder) throws Exception {
        long seed = Long.getLong("keys.seed", 1);
        // The bucket must keep its objects for the oldest backup.
        try (var bucket = new UndatedBucket();
                var server =
                        new KeyedServer(
                                folder,
                                Map.of(
                                        "culver.objects.keep",
                                        "1200d",
                                        "culver.objects.endpoint",
                                        bucket.endpoint()))) {
            var years = new KeyYears(seed, folder, server);
            try {
                for (int month = 1; month <= MONTHS; month++) {
                    years.passMonth();
                }
                assertEquals(MONTHS - 3, years.checkShredding());
                years.rehearse(IntStream.rangeClosed(1, MONTHS).boxed().toList());
            } catch (AssertionError | RuntimeException failure) {
                throw new AssertionError(
                        "seed " + seed + "\n" + String.join("\n", years.story), failure);
            }
            Set<String> unmet = years.rows.unmet();
            EXCUSED.values().forEach(it -> unmet.removeAll(List.of(it.split(", ", -1))));
            assertEquals(Set.of(), unmet, "RowKinds must give the store these rows");
        }
    }
}
