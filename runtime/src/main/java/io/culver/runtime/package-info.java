/** How requests run in any process of Culver: on which threads, and with what of their caller. */
@NullMarked
package io.culver.runtime;

import org.jspecify.annotations.NullMarked;
