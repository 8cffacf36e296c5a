/** The role of a site, and what it makes the store record and refuse. */
@NullMarked
package io.culver.node.site.store;

import org.jspecify.annotations.NullMarked;
