package io.culver.standalone.whole;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.standalone.Culver;
import io.culver.testkit.bucket.FakeS3;
import io.culver.testkit.proof.Proof;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A bucket's name has two addresses, as with two gateways, and the first is down. */
@Proof
class BucketAddressesIT {
    @Test
    void theOtherAddressIsUsed(@TempDir Path folder) throws Exception {
        Path hosts =
                Files.writeString(
                        folder.resolve("hosts"),
                        "127.0.0.2 s3.example\n127.0.0.1 s3.example localhost\n");
        try (var bucket = new FakeS3()) {
            Path config =
                    Files.writeString(
                            folder.resolve("culver.yml"),
                            """
                            culver:
                              warm-up: false
                              data: "%s"
                              imap: {port: 0, insecure-plaintext-login: true}
                              objects: {endpoint: "http://s3.example:%s", bucket: mail, access-key: culver, secret-key: any}
                            """
                                    .formatted(
                                            folder.resolve("data"), bucket.endpoint().getPort()));
            try (CulverProcess _ =
                    CulverProcess.start(
                            List.of("-Djdk.net.hosts.file=" + hosts),
                            "serve",
                            "--config=" + config)) {
                assertEquals(
                        0, Culver.run("objects", "status", "--data=" + folder.resolve("data")));
            }
        }
    }
}
