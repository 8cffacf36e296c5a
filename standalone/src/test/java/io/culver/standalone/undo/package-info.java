/** The commands that show the history of an account, and bring mail back. */
@NullMarked
package io.culver.standalone.undo;

import org.jspecify.annotations.NullMarked;
