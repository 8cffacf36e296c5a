/**
 * Work on all accounts. {@link io.culver.node.frame.walk.AllAccounts} reads the directory once, and
 * has the node of each account run an {@code AccountJob}. ADR 0069
 */
@NullMarked
package io.culver.node.frame.walk;

import org.jspecify.annotations.NullMarked;
