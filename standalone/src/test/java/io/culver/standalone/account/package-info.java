/** The commands for accounts, their credentials and their mailboxes. */
@NullMarked
package io.culver.standalone.account;

import org.jspecify.annotations.NullMarked;
