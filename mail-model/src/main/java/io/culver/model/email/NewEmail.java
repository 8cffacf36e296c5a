package io.culver.model.email;

import io.culver.model.Flags;
import io.culver.model.MailboxId;
import java.time.Instant;
import java.util.Set;

/** Where and how a message is stored. RFC 8621 §4.8 */
public record NewEmail(Set<MailboxId> mailboxes, Flags keywords, Instant received) {}
