/** Events and their receivers. */
@NullMarked
package io.culver.operations.event;

import org.jspecify.annotations.NullMarked;
