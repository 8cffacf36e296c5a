/** Buckets behind the S3 protocol. */
@NullMarked
package io.culver.storage.bucket.s3;

import org.jspecify.annotations.NullMarked;
