/** Sends the mail of users through the relay. RFC 8621 §7 */
@NullMarked
package io.culver.node.jmap.send;

import org.jspecify.annotations.NullMarked;
