/**
 * Converts between the records of {@code Primary} (package {@code link}) and the messages of {@code
 * sites.proto}.
 *
 * <p>{@code SitePassCodec} has the messages of passes and comparisons. {@code SiteAccountCodec} has
 * those of one account, and computes the digest by which two sites compare it.
 */
@NullMarked
package io.culver.node.feature.standby.codec;

import org.jspecify.annotations.NullMarked;
