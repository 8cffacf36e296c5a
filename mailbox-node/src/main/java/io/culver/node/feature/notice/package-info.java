/** Tells users of a large loss by a message in INBOX. */
@NullMarked
package io.culver.node.feature.notice;

import org.jspecify.annotations.NullMarked;
