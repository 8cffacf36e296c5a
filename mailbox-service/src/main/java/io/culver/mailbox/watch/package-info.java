/**
 * Notifies front ends, other nodes and the search service of changes. A {@link
 * io.culver.mailbox.watch.Watch} lasts for one front end's stream; the other objects last as long
 * as the node.
 */
@NullMarked
package io.culver.mailbox.watch;

import org.jspecify.annotations.NullMarked;
