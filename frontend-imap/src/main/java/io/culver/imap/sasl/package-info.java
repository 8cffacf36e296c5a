/**
 * Offers the SASL mechanisms of the IMAP server for logins at an MTA, which have no IMAP session.
 * The LMTP front end sees only the port {@link io.culver.model.login.Sasl}.
 */
@NullMarked
package io.culver.imap.sasl;

import org.jspecify.annotations.NullMarked;
