/** Groups of users. */
@NullMarked
package io.culver.node.group;

import org.jspecify.annotations.NullMarked;
