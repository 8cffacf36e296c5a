/** {@code perf/jmap}: what a mail program waits for, and what event streams cost. */
@NullMarked
package io.culver.perf.jmap;

import org.jspecify.annotations.NullMarked;
