/** Accounts in memory, for tests, simulations and trying Culver out. */
@NullMarked
package io.culver.accounts.store.memory;

import org.jspecify.annotations.NullMarked;
