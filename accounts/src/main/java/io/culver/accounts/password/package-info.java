/**
 * Hashes and verifies passwords. {@link io.culver.accounts.password.Passwords} stores Argon2id
 * hashes, which a few threads of each node compute. Hashes that other systems made are accepted,
 * and replaced after a login with the password.
 */
@NullMarked
package io.culver.accounts.password;

import org.jspecify.annotations.NullMarked;
