/** How the chunks of messages are compressed, in the store and on their way to front ends. */
@NullMarked
package io.culver.proto.chunk;

import org.jspecify.annotations.NullMarked;
