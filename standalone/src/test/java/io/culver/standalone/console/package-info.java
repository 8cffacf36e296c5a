/** The console of a whole server, in a browser and without one. */
@NullMarked
package io.culver.standalone.console;

import org.jspecify.annotations.NullMarked;
