/** {@code perf/holds}: what legal holds cost, and how fast their mail is searched and exported. */
@NullMarked
package io.culver.perf.holds;

import org.jspecify.annotations.NullMarked;
