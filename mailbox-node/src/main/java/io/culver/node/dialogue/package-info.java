/** Logging what clients send and receive. */
@NullMarked
package io.culver.node.dialogue;

import org.jspecify.annotations.NullMarked;
