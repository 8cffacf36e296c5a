/** A simulated operator, who runs commands on real servers while clients work. */
@NullMarked
package io.culver.standalone.operator;

import org.jspecify.annotations.NullMarked;
