/** Events and their receivers. */
@NullMarked
package io.culver.node.event;

import org.jspecify.annotations.NullMarked;
