/**
 * Mail in RocksDB, the store of a single machine. One class for each port defines its keys and
 * values.
 */
@NullMarked
package io.culver.mailbox.store.embedded;

import org.jspecify.annotations.NullMarked;
