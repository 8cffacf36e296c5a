/** Encodes credentials, grants and login histories as protobuf. */
@NullMarked
package io.culver.accounts.codec;

import org.jspecify.annotations.NullMarked;
