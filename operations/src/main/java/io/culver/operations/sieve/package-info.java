/** Mail filters. */
@NullMarked
package io.culver.operations.sieve;

import org.jspecify.annotations.NullMarked;
