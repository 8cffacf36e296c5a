/** Fetches the mail that only a former primary has. */
@NullMarked
package io.culver.node.site.rescue;

import org.jspecify.annotations.NullMarked;
