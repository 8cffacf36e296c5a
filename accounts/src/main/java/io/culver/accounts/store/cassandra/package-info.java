/**
 * Accounts in Apache Cassandra. Each table has one class with its CQL, consistency levels and row
 * mapping.
 */
@NullMarked
package io.culver.accounts.store.cassandra;

import org.jspecify.annotations.NullMarked;
