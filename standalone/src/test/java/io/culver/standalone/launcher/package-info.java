/** The scripts that build and start the program, and its jars. */
@NullMarked
package io.culver.standalone.launcher;

import org.jspecify.annotations.NullMarked;
