/**
 * How commands reach a running service, over gRPC.
 *
 * <p>{@link io.culver.standalone.administration.AdministrationClient} connects to the service whose
 * data directory is given, by the port and the token that {@code AdministrationFiles} finds there.
 * It runs operations.
 */
@NullMarked
package io.culver.standalone.administration;

import org.jspecify.annotations.NullMarked;
