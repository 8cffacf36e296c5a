/**
 * The benchmark {@code perf/people}: what each role needs while people are connected and read their
 * mail. {@link io.culver.perf.people.PeopleBenchmark} fills the accounts, runs a {@link
 * io.culver.perf.day.Day}, and reads what the processes have used.
 */
@NullMarked
package io.culver.perf.people;

import org.jspecify.annotations.NullMarked;
