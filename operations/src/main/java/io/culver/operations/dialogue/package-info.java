/** Logging what clients send and receive. */
@NullMarked
package io.culver.operations.dialogue;

import org.jspecify.annotations.NullMarked;
