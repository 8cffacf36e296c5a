package io.culver.storage.bucket;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.culver.testkit.bucket.S3Process;
import io.culver.testkit.bucket.S3Server;
import java.io.IOException;

/** The contract with SeaweedFS, where it is installed. */
class SeaweedFsIT extends BucketContract {
    @Override
    S3Server start() throws IOException {
        assumeTrue(S3Process.hasSeaweedFs(), "weed is not on the path");
        return S3Process.seaweedFs();
    }
}
