/** The topic of JMAP: what a user has beside mailboxes and emails. */
@NullMarked
package io.culver.node.jmap;

import org.jspecify.annotations.NullMarked;
