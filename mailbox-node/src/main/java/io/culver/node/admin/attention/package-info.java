/** What administrators should look at first. */
@NullMarked
package io.culver.node.admin.attention;

import org.jspecify.annotations.NullMarked;
