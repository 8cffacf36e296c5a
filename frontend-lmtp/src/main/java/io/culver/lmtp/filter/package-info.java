/**
 * Delivery to recipients who have a Sieve script. {@link io.culver.lmtp.filter.SieveFilter} runs
 * the script; a {@code FilteredDelivery} for each message carries out its actions in a safe order.
 */
@NullMarked
package io.culver.lmtp.filter;

import org.jspecify.annotations.NullMarked;
