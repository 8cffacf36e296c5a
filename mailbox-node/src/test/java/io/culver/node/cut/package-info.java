/** Interrupts operations between their writes. Begin with {@link io.culver.node.cut.Cuts}. */
@NullMarked
package io.culver.node.cut;

import org.jspecify.annotations.NullMarked;
