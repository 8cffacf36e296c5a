/**
 * A RocksDB database in the process, with a synchronous write-ahead log, and its recovery. Only
 * {@link io.culver.storage.embedded.Database} and the classes that it uses call RocksDB. Column
 * families and small tables are listed here, so that no two ports use the same keys.
 */
@NullMarked
package io.culver.storage.embedded;

import org.jspecify.annotations.NullMarked;
