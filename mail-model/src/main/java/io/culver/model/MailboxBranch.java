package io.culver.model;

import java.util.Optional;

/**
 * The part of an account's hierarchy that a LIST needs.
 *
 * @param top empty for the level above all mailboxes
 * @param isWhole whether all names below the top are needed, or only one mailbox there, which shows
 *     that it has children
 */
public record MailboxBranch(Optional<MailboxName> top, boolean isWhole) {}
