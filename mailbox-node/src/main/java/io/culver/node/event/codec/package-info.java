/** The stored form of receivers. */
@NullMarked
package io.culver.node.event.codec;

import org.jspecify.annotations.NullMarked;
