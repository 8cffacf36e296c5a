/** Writes the messages of new emails. RFC 8621 §4.6 */
@NullMarked
package io.culver.jmap.compose;

import org.jspecify.annotations.NullMarked;
