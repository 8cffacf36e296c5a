/** The frame of stored protobuf messages, which detects damage. */
@NullMarked
package io.culver.storage.codec;

import org.jspecify.annotations.NullMarked;
