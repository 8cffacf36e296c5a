/** Groups of users. */
@NullMarked
package io.culver.node.admin.group;

import org.jspecify.annotations.NullMarked;
