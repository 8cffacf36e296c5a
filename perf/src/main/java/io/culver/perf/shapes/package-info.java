/** {@code perf/shapes}: grows one thing of an input tenfold, and compares the processor times. */
@NullMarked
package io.culver.perf.shapes;

import org.jspecify.annotations.NullMarked;
