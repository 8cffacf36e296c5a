/**
 * Import, export and migration: moves mail between accounts and the files and servers of other
 * programs. It calls the mailbox service by its contracts, as a front end does.
 *
 * <p>{@code mailfile} reads and writes files, and {@code migration} reads other IMAP servers.
 * {@code mail} passes their folders and messages to an account and back, by the calls in {@code
 * grpc}.
 */
@NullMarked
package io.culver.transfer;

import org.jspecify.annotations.NullMarked;
