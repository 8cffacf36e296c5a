package io.culver.standalone.past;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;

import io.culver.model.Octets;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.whole.CulverProcess;
import io.culver.testkit.EarlierVersion;
import io.culver.testkit.bucket.FakeS3;
import io.culver.testkit.cassandra.CassandraNode;
import io.culver.testkit.proof.Proof;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Opens stores in {@code src/test/past} whose mail is only in a bucket that an earlier version has
 * written. {@code -Dpast=COMMIT} writes those of one version again.
 */
@Proof
@Execution(ExecutionMode.CONCURRENT)
class PastBucketsIT {
    @TempDir private Path folder;

    static Stream<EarlierVersion> versions() {
        return EarlierVersion.THIRD.recordingsFromHere();
    }

    @ParameterizedTest
    @MethodSource("versions")
    void ofTheEmbeddedStore(EarlierVersion version) throws IOException, InterruptedException {
        var recording = new Recording(version, "bucket-embedded");
        try (var bucket = new FakeS3()) {
            var site = new PastSite(folder, "site", settings(bucket));
            if (version.isRewritten()) {
                write(recording, site, bucket);
                FolderArchive.pack(site.data.resolve("store"), recording.file(".zip"));
            } else {
                FolderArchive.unpack(recording.file(".zip"), site.data.resolve("store"));
            }
            assertWhole(recording, site, bucket);
        }
    }

    /** From 0.5 on, its metas are slim, so that headers are in the bucket, too. */
    @ParameterizedTest
    @MethodSource("versions")
    void ofCassandra(EarlierVersion version) throws IOException, InterruptedException {
        var recording = new Recording(version, "bucket-cassandra");
        String name = "parcels_" + version.commit();
        try (var bucket = new FakeS3();
                var keyspace = new StoredKeyspace(CassandraNode.shared())) {
            Map<String, Object> settings = settings(bucket);
            settings.putAll(PastSite.onCassandra(CassandraNode.shared(), name));
            var site = new PastSite(folder, "site", settings);
            if (version.isRewritten()) {
                write(recording, site, bucket);
                keyspace.save(name, recording.file(".cql.gz"));
            } else {
                keyspace.load(recording.file(".cql.gz"));
            }
            assertWhole(recording, site, bucket);
        }
    }

    private record Recording(EarlierVersion version, String name) {
        Path file(String suffix) {
            return version.recorded(name + suffix);
        }

        Path objects() {
            return file("-objects.zip");
        }

        Path shown() {
            return file(".txt");
        }
    }

    private static Map<String, Object> settings(FakeS3 bucket) {
        Map<String, Object> settings = new HashMap<>(bucket.settings("objects"));
        settings.put("objects.after", "0s");
        settings.put("objects.settle", "0s");
        settings.put("objects.delete-after", "0s");
        settings.put("objects.single-copy", true);
        settings.put("objects.delete-rows", true);
        return settings;
    }

    private static void write(Recording recording, PastSite site, FakeS3 bucket)
            throws IOException, InterruptedException {
        try (CulverProcess earlier = site.start(recording.version());
                AdministrationClient administration = AdministrationClient.open(site.data)) {
            new PastMail(site.imap, administration).fillAlice();
            Files.write(recording.shown(), ShownMail.withHeaders(site.imap, PastMail.ALICE));
            site.run(recording.version(), "objects", "move");
            earlier.stop();
        }
        try (var zip = new ZipOutputStream(Files.newOutputStream(recording.objects()))) {
            for (var object : bucket.objects().contents().entrySet()) {
                zip.putNextEntry(new ZipEntry(object.getKey()));
                zip.write(object.getValue().shared());
            }
        }
    }

    private static void assertWhole(Recording recording, PastSite site, FakeS3 bucket)
            throws IOException, InterruptedException {
        try (var zip = new ZipInputStream(Files.newInputStream(recording.objects()))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                bucket.objects().place(Map.of(entry.getName(), Octets.wrap(zip.readAllBytes())));
            }
        }
        try (CulverProcess _ = site.start()) {
            PastSite.assertNotFinalized(site.data);
            bucket.takeRequests();
            assertIterableEquals(
                    Files.readAllLines(recording.shown()),
                    ShownMail.withHeaders(site.imap, PastMail.ALICE));
            assertFalse(bucket.takeRequests().isEmpty(), "no mail came from the bucket");
            site.run("account", "verify", "--all", "--content");
        }
    }
}
