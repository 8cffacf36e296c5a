/** Web Push. RFC 8620 §7.2 */
@NullMarked
package io.culver.node.jmap.push;

import org.jspecify.annotations.NullMarked;
