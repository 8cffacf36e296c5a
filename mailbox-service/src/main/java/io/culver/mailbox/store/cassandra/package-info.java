/**
 * Mail in Apache Cassandra. Each table has one class with its CQL, consistency levels and row
 * mapping; adapters combine tables into ports.
 */
@NullMarked
package io.culver.mailbox.store.cassandra;

import org.jspecify.annotations.NullMarked;
