/**
 * Old mail in object storage (ADR 0053). A node has an {@link
 * io.culver.node.feature.bucket.ObjectStorage} only if a bucket is configured; without one, nothing
 * below this package runs.
 */
@NullMarked
package io.culver.node.feature.bucket;

import org.jspecify.annotations.NullMarked;
