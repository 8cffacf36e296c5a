/** The port for object storage, and its failures. */
@NullMarked
package io.culver.storage.bucket;

import org.jspecify.annotations.NullMarked;
