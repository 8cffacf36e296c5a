/** How a standby follows its primary. */
@NullMarked
package io.culver.node.site.standby;

import org.jspecify.annotations.NullMarked;
