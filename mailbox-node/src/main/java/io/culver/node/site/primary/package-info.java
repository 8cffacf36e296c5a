/** What a primary does for its standby. */
@NullMarked
package io.culver.node.site.primary;

import org.jspecify.annotations.NullMarked;
