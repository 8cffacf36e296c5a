/**
 * The ports in which accounts are stored; the packages below implement them. Methods fail with
 * {@link io.culver.model.MailException} {@code UNAVAILABLE} if the store does not answer in time,
 * or {@code OUTCOME_UNKNOWN} if a change that must not be repeated may have been made.
 */
@NullMarked
package io.culver.accounts.store;

import org.jspecify.annotations.NullMarked;
