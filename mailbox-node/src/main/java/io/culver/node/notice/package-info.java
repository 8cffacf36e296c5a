/** Tells users of a large loss by a message in INBOX. */
@NullMarked
package io.culver.node.notice;

import org.jspecify.annotations.NullMarked;
