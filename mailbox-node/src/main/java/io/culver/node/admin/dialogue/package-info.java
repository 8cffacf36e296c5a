/** Logging what clients send and receive. */
@NullMarked
package io.culver.node.admin.dialogue;

import org.jspecify.annotations.NullMarked;
