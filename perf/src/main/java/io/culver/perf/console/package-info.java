/** {@code perf/console}. */
@NullMarked
package io.culver.perf.console;

import org.jspecify.annotations.NullMarked;
