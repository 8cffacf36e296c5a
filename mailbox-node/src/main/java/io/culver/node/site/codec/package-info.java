/** The messages between two sites. */
@NullMarked
package io.culver.node.site.codec;

import org.jspecify.annotations.NullMarked;
