/** Virtual time, and threads that run one step at a time in an order determined by the seed. */
@NullMarked
package io.culver.simulation.time;

import org.jspecify.annotations.NullMarked;
