/**
 * What is paused while the user of an account is gone, and what administrators have confirmed
 * since.
 */
@NullMarked
package io.culver.mailbox.standing;

import org.jspecify.annotations.NullMarked;
