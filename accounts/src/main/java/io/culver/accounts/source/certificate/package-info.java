/** Logins with client certificates. RFC 4422 §A */
@NullMarked
package io.culver.accounts.source.certificate;

import org.jspecify.annotations.NullMarked;
