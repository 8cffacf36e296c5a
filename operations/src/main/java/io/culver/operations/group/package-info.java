/** Groups of users. */
@NullMarked
package io.culver.operations.group;

import org.jspecify.annotations.NullMarked;
