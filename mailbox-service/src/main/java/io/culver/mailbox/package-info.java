/**
 * The core of a mailbox node: its configuration, and {@link io.culver.mailbox.MailboxService},
 * which creates all objects between the store's ports and the gRPC services.
 *
 * <p>The application opens a store, creates the service, and adds its gRPC services to a server. To
 * stop, it calls {@code leave}, which moves watching front ends to other nodes, stops the server,
 * and closes the service and then the store.
 */
@NullMarked
package io.culver.mailbox;

import org.jspecify.annotations.NullMarked;
