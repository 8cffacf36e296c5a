/** Accounts in RocksDB. One class for each port defines its keys and values. */
@NullMarked
package io.culver.accounts.store.embedded;

import org.jspecify.annotations.NullMarked;
