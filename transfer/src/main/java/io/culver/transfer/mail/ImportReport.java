package io.culver.transfer.mail;

import io.culver.model.MailboxName;
import java.util.Map;

/**
 * The result of an import.
 *
 * @param alreadyThere messages that the account had before
 * @param damaged messages and files that were not imported, or not completely
 * @param renamed folders whose names are not valid for a mailbox, and the mailboxes made instead
 */
public record ImportReport(
        long imported,
        long alreadyThere,
        long damaged,
        long octets,
        Map<String, MailboxName> renamed) {
    public ImportReport {
        renamed = Map.copyOf(renamed);
    }
}
