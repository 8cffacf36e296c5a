/**
 * Answers Postfix' questions about addresses, by the protocols of {@code socketmap_table(5)} and of
 * {@code SMTPD_POLICY_README}. Both share a port. A connection has one request at a time.
 */
@NullMarked
package io.culver.lmtp.lookup;

import org.jspecify.annotations.NullMarked;
