/** Proofs: tests that take minutes, and that continuous integration runs in turn. */
@NullMarked
package io.culver.testkit.proof;

import org.jspecify.annotations.NullMarked;
