/** Simulated mail clients, and the simple model against which their responses are verified. */
@NullMarked
package io.culver.simulation.mail;

import org.jspecify.annotations.NullMarked;
