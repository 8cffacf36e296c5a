/** What the programs of earlier versions call. */
@NullMarked
package io.culver.node.admin.earlier;

import org.jspecify.annotations.NullMarked;
