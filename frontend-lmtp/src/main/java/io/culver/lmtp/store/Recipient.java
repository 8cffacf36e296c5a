package io.culver.lmtp.store;

import io.culver.model.AccountId;
import io.culver.model.LoginName;

/**
 * An account that gets a message.
 *
 * @param user its login name
 * @param detail the part of the address after its plus sign, which may name a mailbox; empty if
 *     there is none
 * @param isSuspended whether the domain of the address or of the account is
 */
public record Recipient(AccountId account, LoginName user, String detail, boolean isSuspended) {}
