/**
 * Delivery by Sieve scripts. {@link io.culver.lmtp.filter.SieveFilter} runs the recipient's script
 * and those for all users, which its {@code GlobalFilter} has. A {@code FilteredDelivery} for each
 * message carries out their actions in a safe order.
 */
@NullMarked
package io.culver.lmtp.filter;

import org.jspecify.annotations.NullMarked;
