/**
 * Tests of the module {@code accounts} that need Cassandra. They share the node of the tests of the
 * stores.
 */
@NullMarked
package io.culver.accounts.store.cassandra;

import org.jspecify.annotations.NullMarked;
