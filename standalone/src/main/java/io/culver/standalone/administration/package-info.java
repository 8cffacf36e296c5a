/**
 * The work of commands such as {@code culver account} and {@code culver sieve}, which call a
 * running service over gRPC.
 *
 * <p>{@link io.culver.standalone.administration.AdministrationClient} connects to the service whose
 * data directory is given, by the port and the token that {@code AdministrationFiles} finds there.
 * All calls of this package go over its channel.
 */
@NullMarked
package io.culver.standalone.administration;

import org.jspecify.annotations.NullMarked;
