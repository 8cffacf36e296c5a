/** Domains with their limits. */
@NullMarked
package io.culver.operations.domain;

import org.jspecify.annotations.NullMarked;
