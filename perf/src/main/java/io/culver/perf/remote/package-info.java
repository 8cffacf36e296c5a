/**
 * {@code perf/scale --server}: a provider's day against a cluster that is already running. {@link
 * io.culver.perf.remote.RemoteProgram} makes accounts, runs a {@link io.culver.perf.day.Day},
 * reports, and removes the accounts. See {@code docs/operating/load-test.md}.
 */
@NullMarked
package io.culver.perf.remote;

import org.jspecify.annotations.NullMarked;
