/**
 * The load of a provider's day: deliveries, mail programs, phones in IDLE, logins. {@link
 * io.culver.perf.day.Day} runs it for {@link io.culver.perf.day.People} against {@link
 * io.culver.perf.day.Servers}, and reports {@link io.culver.perf.day.Figures}.
 */
@NullMarked
package io.culver.perf.day;

import org.jspecify.annotations.NullMarked;
