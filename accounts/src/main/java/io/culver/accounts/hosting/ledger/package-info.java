/** The stored values of a mail domain: its settings, and what its accounts take of its limits. */
@NullMarked
package io.culver.accounts.hosting.ledger;

import org.jspecify.annotations.NullMarked;
