/**
 * Lets one operation at a time change an account in several writes, and sees that it ends. A node
 * has one {@link io.culver.accounts.intent.Intents}, and each attempt a {@link
 * io.culver.accounts.intent.Claim}. ADR 0099
 */
@NullMarked
package io.culver.accounts.intent;

import org.jspecify.annotations.NullMarked;
