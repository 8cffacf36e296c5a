/**
 * Slows down password guessing. {@link io.culver.accounts.throttle.Throttle} decides how long a
 * login must wait before its password is checked, by three counts of wrong passwords:
 *
 * <ul>
 *   <li>{@code FailedLogins} has those for each user, at the node that gets the user's logins;
 *   <li>{@code AddressLimit} has those from each address, at the node to which it is hashed;
 *   <li>{@code TrustedGuesses} has those from trusted networks, instead of both, at the user's
 *       node.
 * </ul>
 *
 * <p>All are in memory, and are lost when the node stops. The limits come with each attempt, as
 * they are the front end's configuration.
 */
@NullMarked
package io.culver.accounts.throttle;

import org.jspecify.annotations.NullMarked;
