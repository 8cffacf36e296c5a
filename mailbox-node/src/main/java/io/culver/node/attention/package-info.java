/** What administrators should look at first. */
@NullMarked
package io.culver.node.attention;

import org.jspecify.annotations.NullMarked;
