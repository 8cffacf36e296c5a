/** Measures of the embedded store's files, through RocksDB. */
@NullMarked
package io.culver.perf.service.embedded;

import org.jspecify.annotations.NullMarked;
