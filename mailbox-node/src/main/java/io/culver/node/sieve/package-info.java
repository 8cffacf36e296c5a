/** Mail filters. */
@NullMarked
package io.culver.node.sieve;

import org.jspecify.annotations.NullMarked;
