/** Domains with their limits. */
@NullMarked
package io.culver.node.domain;

import org.jspecify.annotations.NullMarked;
