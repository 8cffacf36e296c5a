/**
 * What happens on a connection: commands run, changes are announced, the connection ends.
 *
 * <p>One client's connection consists of these objects, each owned by the one above it:
 *
 * <ul>
 *   <li>{@code ImapConnection} (package {@code netty}) is the socket with its TLS, compression and
 *       timers. It ends when the socket is closed. To this package it is a {@code ClientChannel}.
 *   <li>{@code InputQueue} (package {@code netty}) holds the {@code Input}s that wait, and passes
 *       them on one at a time, on a thread that it borrows for as long as there are any.
 *   <li>{@code InputHandler} handles each input, with a {@code CommandRunner} for commands and a
 *       {@code ChangeFollower} for changes. It ends with LOGOUT, BYE or the connection.
 *   <li>{@code Session} (package {@code protocol}) is the state: who is logged in, what is selected
 *       and enabled. UNAUTHENTICATE resets it.
 *   <li>{@code MailboxView} (package {@code protocol}) is the selected mailbox as the client knows
 *       it. It ends when the mailbox is no longer selected.
 * </ul>
 *
 * <p>Everything below the queue is used by one thread at a time, and needs no locks.
 */
@NullMarked
package io.culver.imap.session;

import org.jspecify.annotations.NullMarked;
