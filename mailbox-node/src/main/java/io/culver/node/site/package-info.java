/** The standby: a second site that follows this one, and can take over. ADR 0075 */
@NullMarked
package io.culver.node.site;

import org.jspecify.annotations.NullMarked;
