/** The values of events and their receivers. */
@NullMarked
package io.culver.node.event.domain;

import org.jspecify.annotations.NullMarked;
