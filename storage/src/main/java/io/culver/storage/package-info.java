/**
 * What accounts and mail both need of a store: access to Cassandra and RocksDB in the packages
 * below, and here the failures of a store that cannot be opened.
 */
@NullMarked
package io.culver.storage;

import org.jspecify.annotations.NullMarked;
