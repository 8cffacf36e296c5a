/** The history of an account, and bringing mail back. */
@NullMarked
package io.culver.operations.past;

import org.jspecify.annotations.NullMarked;
