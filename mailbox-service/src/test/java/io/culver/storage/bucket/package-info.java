/** The contract of buckets, which needs the test kit. */
@NullMarked
package io.culver.storage.bucket;

import org.jspecify.annotations.NullMarked;
