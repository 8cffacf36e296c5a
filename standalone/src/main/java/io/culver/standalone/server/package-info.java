/**
 * Starts and stops one process of Culver with the role that is configured.
 *
 * <p>{@link io.culver.standalone.server.CulverServer} decides what starts. {@code MailboxRole},
 * {@code SearchRole} and {@code FrontendRoles} build their services from the settings, {@code
 * ServiceNodes} connects them to other nodes, and the {@code Closers} in {@code ProcessParts} stop
 * everything in reverse order. With the role {@code all}, the services call each other through
 * in-process channels; the code is otherwise the same.
 */
@NullMarked
package io.culver.standalone.server;

import org.jspecify.annotations.NullMarked;
