package io.culver.transfer.migration;

import io.culver.model.SpecialUse;
import java.util.Optional;

/**
 * A mailbox of the other server. In this code, folders belong to the other server, and mailboxes to
 * the account.
 *
 * @param name its name there, in Unicode
 * @param mailbox the name of the mailbox that it becomes; empty for INBOX
 */
record RemoteFolder(String name, String mailbox, Optional<SpecialUse> use, boolean isSubscribed) {}
