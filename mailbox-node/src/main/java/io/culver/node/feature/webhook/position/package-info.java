/**
 * The row that all receivers of an account share. {@link
 * io.culver.node.feature.webhook.position.SharedPositions} keeps an {@code OpenRow} for each
 * account that is in use. ADR 0072
 */
@NullMarked
package io.culver.node.feature.webhook.position;

import org.jspecify.annotations.NullMarked;
