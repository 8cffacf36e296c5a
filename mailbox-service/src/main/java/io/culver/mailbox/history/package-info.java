/** Lists the retained past of an account, and restores mail from it. */
@NullMarked
package io.culver.mailbox.history;

import org.jspecify.annotations.NullMarked;
