/**
 * Reads old mail and index files from the buckets. {@link
 * io.culver.node.feature.bucket.read.ParcelBlobs} takes the place of the store's blobs; it and its
 * caches live as long as the node.
 */
@NullMarked
package io.culver.node.feature.bucket.read;

import org.jspecify.annotations.NullMarked;
