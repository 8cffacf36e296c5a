package io.culver.storage.bucket;

import io.culver.testkit.bucket.S3Process;
import io.culver.testkit.bucket.S3Server;
import java.io.IOException;

/** The contract with S3Proxy. */
class S3ProxyIT extends BucketContract {
    @Override
    S3Server start() throws IOException {
        return S3Process.s3proxy();
    }
}
