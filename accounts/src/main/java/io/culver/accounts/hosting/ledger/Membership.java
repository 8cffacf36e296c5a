package io.culver.accounts.hosting.ledger;

import io.culver.model.LoginName;

/**
 * An account as its domain has counted it.
 *
 * @param count the {@link Ledger#count} that includes it
 */
public record Membership(long count, LoginName login, Share.Member share) {}
