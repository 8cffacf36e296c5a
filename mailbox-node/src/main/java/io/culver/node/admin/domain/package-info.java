/** Domains with their limits. */
@NullMarked
package io.culver.node.admin.domain;

import org.jspecify.annotations.NullMarked;
