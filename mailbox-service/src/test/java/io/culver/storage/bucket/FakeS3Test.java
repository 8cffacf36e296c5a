package io.culver.storage.bucket;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.model.Octets;
import io.culver.storage.bucket.s3.S3Credentials;
import io.culver.testkit.bucket.FakeS3;
import io.culver.testkit.bucket.ObjectFault;
import io.culver.testkit.bucket.S3Server;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The contract with the fake, and how the client reports its faults. */
class FakeS3Test extends BucketContract {
    private final FakeS3 fake = new FakeS3();

    FakeS3Test() throws IOException {}

    @Override
    S3Server start() {
        return fake;
    }

    @AfterEach
    void heal() {
        fake.objects().heal();
        fake.requireSessionToken("");
        fake.say("lifecycle", "<LifecycleConfiguration/>");
        fake.say("versioning", "<VersioningConfiguration/>");
        fake.set(FakeS3.Transport.SOUND);
    }

    @ParameterizedTest
    @CsvSource({
        "AWAY,AWAY",
        "WRONG_KEY,CREDENTIALS",
        "READ_ONLY,DENIED",
        "FULL,FULL",
        "LOSES_RESPONSES,AWAY"
    })
    void namesWhyAWriteFails(ObjectFault fault, BucketFault expected) {
        fake.objects().set(fault, 1);
        assertFault(expected, () -> bucket().put("refused", List.of(octets(1000))));
    }

    @Test
    void aBrokenResponseIsNoShortObject() {
        bucket().put("broken", List.of(octets(1000)));
        fake.set(FakeS3.Transport.BREAKS);
        assertFault(BucketFault.AWAY, () -> read("broken", 0, 1000));
    }

    @Test
    void cutsTheRangeOutOfAWholeObject() {
        bucket().put("whole", List.of(octets(1000)));
        fake.set(FakeS3.Transport.IGNORES_RANGES);
        assertEquals(part(octets(1000), 10, 30), read("whole", 10, 20));
        assertEquals(Octets.EMPTY, read("whole", 2000, 20));
    }

    @ParameterizedTest
    @CsvSource({
        "Enabled,<Expiration><Days>90</Days></Expiration>,EXPIRY,true",
        "Enabled,<Expiration><Date>2040-01-01T00:00:00Z</Date></Expiration>,EXPIRY,true",
        "Disabled,<Expiration><Days>90</Days></Expiration>,,true",
        "Enabled,<Transition><StorageClass>GLACIER</StorageClass></Transition>,ARCHIVED,true",
        "Enabled,<Action><Delete/></Action><Condition><Age>30</Age></Condition>,EXPIRY,true",
        "Enabled,<Expiration><Weeks>4</Weeks></Expiration>,EXPIRY,true",
        "Enabled,<AbortIncompleteMultipartUpload><DaysAfterInitiation>1</DaysAfterInitiation></AbortIncompleteMultipartUpload>,,true",
        "Enabled,<Transition><StorageClass>COLD</StorageClass></Transition>,,true",
        "Enabled,<Transition><StorageClass>STANDARD_IA</StorageClass></Transition>,,true",
        "Enabled,<Expiration><ExpiredObjectDeleteMarker>true</ExpiredObjectDeleteMarker></Expiration>,,true",
        "Enabled,<NoncurrentVersionExpiration><NoncurrentDays>1</NoncurrentDays></NoncurrentVersionExpiration>,,false"
    })
    void judgesRules(
            String status, String action, @Nullable BucketFault fault, boolean keepsVersions) {
        fake.say(
                "lifecycle",
                "<LifecycleConfiguration><Rule><Status>%s</Status>%s</Rule></LifecycleConfiguration>"
                        .formatted(status, action));
        fake.say(
                "versioning",
                "<VersioningConfiguration><Status>Enabled</Status></VersioningConfiguration>");
        assertEquals(
                new BucketPolicy(
                        Optional.ofNullable(fault), keepsVersions, true, action.contains("COLD")),
                bucket().policy());
    }

    @Test
    void saysThatTheKeyMayNotAsk() {
        fake.say("lifecycle", "");
        assertEquals(new BucketPolicy(Optional.empty(), false, false, false), bucket().policy());
    }

    @Test
    void followsKeysThatExpire(@TempDir Path folder) throws IOException {
        var token = new AtomicReference<>("first");
        Path file = folder.resolve("token");
        List<S3Credentials> kinds =
                List.of(
                        new S3Credentials.Keys(
                                () -> S3Server.ACCESS_KEY,
                                () -> S3Server.SECRET_KEY,
                                Optional.of(token::get)),
                        new S3Credentials.WebIdentity(
                                fake.endpoint(), "arn:aws:iam::1:role/culver", file));
        List<Bucket> buckets =
                kinds.stream().map(it -> bucket(fake.endpoint(), S3Server.BUCKET, it)).toList();
        for (String next : List.of("first", "second")) {
            fake.requireSessionToken(next);
            token.set(next);
            Files.writeString(file, next);
            buckets.forEach(it -> assertEquals(Optional.empty(), it.get("none", 0, 1)));
        }
        fake.requireSessionToken("third");
        buckets.forEach(it -> assertFault(BucketFault.CREDENTIALS, () -> it.get("none", 0, 1)));
    }

    /** As MinIO does: the refusal comes instead of "100 Continue". */
    @Test
    void readsARefusalThatComesBeforeTheBody() throws Exception {
        try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Thread refusing =
                    Thread.startVirtualThread(() -> {
                        try (Socket client = server.accept()) {
                            var _ =
                                    new BufferedReader(
                                                    new InputStreamReader(
                                                            client.getInputStream(),
                                                            StandardCharsets.US_ASCII))
                                            .lines()
                                            .filter(String::isEmpty)
                                            .findFirst();
                            String xml =
                                    "<Error><Code>XMinioAdminBucketQuotaExceeded</Code></Error>";
                            client.getOutputStream()
                                    .write(
                                            "HTTP/1.1 400 Bad Request\r\nConnection: close\r\nContent-Length: %s\r\n\r\n%s"
                                                    .formatted(xml.length(), xml)
                                                    .getBytes(StandardCharsets.US_ASCII));
                        } catch (IOException e) {
                            throw new UncheckedIOException(e);
                        }
                    });
            Bucket full =
                    bucket(
                            URI.create("http://127.0.0.1:" + server.getLocalPort()),
                            S3Server.BUCKET,
                            S3Server.ACCESS_KEY);
            assertFault(BucketFault.FULL, () -> full.put("large", List.of(octets(3_000_000))));
            refusing.join();
        }
    }
}
