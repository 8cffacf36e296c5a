/** Mail filters. */
@NullMarked
package io.culver.node.admin.sieve;

import org.jspecify.annotations.NullMarked;
