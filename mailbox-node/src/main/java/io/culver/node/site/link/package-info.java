/** What two sites say to each other. */
@NullMarked
package io.culver.node.site.link;

import org.jspecify.annotations.NullMarked;
