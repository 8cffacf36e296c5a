/** Converts the header and the parts of a message to JSON. RFC 8621 §4.1 */
@NullMarked
package io.culver.jmap.message;

import org.jspecify.annotations.NullMarked;
