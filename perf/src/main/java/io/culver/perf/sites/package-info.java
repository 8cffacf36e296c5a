/** Measures a primary with a standby. */
@NullMarked
package io.culver.perf.sites;

import org.jspecify.annotations.NullMarked;
