package io.culver.storage.bucket;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.Octets;
import io.culver.storage.bucket.s3.S3Bucket;
import io.culver.storage.bucket.s3.S3Config;
import io.culver.storage.bucket.s3.S3Credentials;
import io.culver.testkit.bucket.S3Server;
import io.culver.testkit.net.ReservedPort;
import java.io.IOException;
import java.net.URI;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** What every server must do for {@link Bucket}, through the real client. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class BucketContract {
    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private S3Server server;
    private Bucket bucket;

    abstract S3Server start() throws IOException;

    @BeforeAll
    void open() throws IOException {
        server = start();
        opened.push(server);
        bucket = bucket(server.endpoint(), S3Server.BUCKET, S3Server.ACCESS_KEY);
    }

    Bucket bucket(URI endpoint, String name, String accessKey) {
        return bucket(
                endpoint,
                name,
                new S3Credentials.Keys(
                        () -> accessKey, () -> S3Server.SECRET_KEY, Optional.empty()));
    }

    Bucket bucket(URI endpoint, String name, S3Credentials credentials) {
        var made =
                new S3Bucket(
                        new S3Config(
                                endpoint,
                                S3Server.REGION,
                                name,
                                true,
                                credentials,
                                Optional.empty()),
                        Clock.systemUTC());
        opened.push(made);
        return made;
    }

    Bucket bucket() {
        return bucket;
    }

    @AfterAll
    void close() throws Exception {
        for (AutoCloseable it : opened) {
            it.close();
        }
    }

    static Octets octets(int size) {
        byte[] octets = new byte[size];
        new SplittableRandom(size).nextBytes(octets);
        return Octets.wrap(octets);
    }

    static Octets part(Octets all, int from, int to) {
        return Octets.wrap(Arrays.copyOfRange(all.shared(), from, to));
    }

    Octets read(String object, long offset, int length) {
        return bucket.get(object, offset, length).orElseThrow().octets();
    }

    static void assertFault(BucketFault expected, Runnable request) {
        BucketException failure = assertThrows(BucketException.class, request::run);
        assertEquals(expected, failure.fault(), failure::getMessage);
    }

    @Test
    void returnsRangesOfTheLargestObject() {
        Octets all = octets(17 << 20);
        bucket.put("large/one", List.of(part(all, 0, 5), part(all, 5, all.size())));
        assertEquals(all, read("large/one", 0, all.size()));
        assertEquals(part(all, 9_000_001, 9_000_004), read("large/one", 9_000_001, 3));
    }

    @Test
    void returnsLessAtTheEndOfAnObject() {
        bucket.put("short/one", List.of(octets(10)));
        assertEquals(part(octets(10), 7, 10), read("short/one", 7, 100));
        assertEquals(Octets.EMPTY, read("short/one", 50, 100));
    }

    @Test
    void reportsTheTimesOfObjectAndResponse() {
        Instant before = Instant.now().minusSeconds(2);
        bucket.put("timed", List.of(octets(1)));
        Bucket.Download download = bucket.get("timed", 0, 1).orElseThrow();
        for (Instant time : List.of(download.modified(), download.time())) {
            assertTrue(
                    time.isAfter(before) && time.isBefore(Instant.now().plusSeconds(2)),
                    download::toString);
        }
        assertFalse(download.expires());
    }

    @Test
    void replacesAndDeletesAlsoTwice() {
        bucket.put("gone/one", List.of(octets(3)));
        bucket.put("gone/one", List.of(octets(4)));
        assertEquals(octets(4), read("gone/one", 0, 10));
        bucket.delete("gone/one");
        bucket.delete("gone/one");
        assertEquals(Optional.empty(), bucket.get("gone/one", 0, 10));
        assertEquals(List.of(), listed("gone/"));
    }

    @Test
    @Tag("slow")
    void listsMoreThanAPageInOrder() throws InterruptedException, ExecutionException {
        List<Bucket.Listed> expected =
                IntStream.range(0, 1003)
                        .mapToObj(it ->
                                new Bucket.Listed(
                                        "many/" + it / 400 + "/" + (1000 + it), 1 + it % 3))
                        .toList();
        try (ExecutorService threads = Executors.newFixedThreadPool(4)) {
            for (Future<?> put :
                    expected.stream()
                            .map(it ->
                                    threads.submit(() ->
                                            bucket.put(
                                                    it.object(),
                                                    List.of(octets((int) it.octets())))))
                            .toList()) {
                put.get();
            }
        }
        bucket.put("manyfold", List.of(octets(1)));
        assertEquals(expected, listed("many/"));
        assertEquals(List.of(), listed("none/"));
    }

    private List<Bucket.Listed> listed(String prefix) {
        List<Bucket.Listed> listed = new ArrayList<>();
        bucket.list(prefix, listed::add);
        return listed;
    }

    /** None of these may look like a missing object. */
    @Test
    void namesWhatIsWrong() {
        assertFault(
                BucketFault.CREDENTIALS,
                () -> bucket(server.endpoint(), S3Server.BUCKET, "nobody").get("any", 0, 1));
        assertFault(
                BucketFault.UNKNOWN,
                () -> bucket(server.endpoint(), "other", S3Server.ACCESS_KEY).get("any", 0, 1));
        URI nobody = URI.create("http://127.0.0.1:" + ReservedPort.next());
        assertFault(
                BucketFault.AWAY,
                () -> bucket(nobody, S3Server.BUCKET, S3Server.ACCESS_KEY).get("any", 0, 1));
    }

    @Test
    void aNewBucketHasNoRulesOrVersions() {
        assertEquals(Optional.empty(), bucket.policy().fault());
        assertFalse(bucket.policy().keepsVersions());
    }
}
