/** The stored forms of what is recorded about object storage. */
@NullMarked
package io.culver.node.feature.bucket.codec;

import org.jspecify.annotations.NullMarked;
