/**
 * The emails, threads and counts of JMAP, computed from states of an account. Nothing is stored for
 * them.
 */
@NullMarked
package io.culver.mailbox.email;

import org.jspecify.annotations.NullMarked;
