/**
 * Tests of the module {@code storage} that need Cassandra. They share the node of the tests of the
 * stores.
 */
@NullMarked
package io.culver.storage.cassandra;

import org.jspecify.annotations.NullMarked;
