/**
 * Limits across connections: on the connections and login attempts of a client, and on the
 * connections, commands and searches of a user.
 *
 * <p>Each front end has its own {@code AdmissionControl}, which returns a {@code UserConnection}
 * for each successful login; that ends with the session. Wrong passwords are counted by the mailbox
 * nodes, for all front ends together; everything else, by each front end alone.
 */
@NullMarked
package io.culver.imap.admission;

import org.jspecify.annotations.NullMarked;
