/**
 * Time that a wrong clock cannot disturb. Classes get one {@link java.time.Clock} with the time of
 * day, and take from {@link io.culver.model.time.Clocks} the kind of time that they need. ADR 0125
 */
@NullMarked
package io.culver.model.time;

import org.jspecify.annotations.NullMarked;
