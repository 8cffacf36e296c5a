/** What the programs of earlier versions call. */
@NullMarked
package io.culver.node.earlier;

import org.jspecify.annotations.NullMarked;
