/**
 * Sieve, the language of mail filters. RFC 5228
 *
 * <p>{@link io.culver.sieve.SieveScript} parses and checks a script. A {@link
 * io.culver.sieve.ScriptSequence} runs the scripts for a message that arrives. Scripts only decide:
 * the caller performs the actions of the {@link io.culver.sieve.delivery.Outcome}. A script that
 * has an error or exceeds a limit, such as those in {@link io.culver.sieve.syntax.SieveLimits},
 * ends with a {@link io.culver.sieve.syntax.SieveException}; then the message is kept.
 *
 * <p>Where the RFCs leave a choice, scripts mostly behave as in Dovecot's Pigeonhole.
 */
@NullMarked
package io.culver.sieve;

import org.jspecify.annotations.NullMarked;
