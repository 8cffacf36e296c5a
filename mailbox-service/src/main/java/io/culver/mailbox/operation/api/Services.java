package io.culver.mailbox.operation.api;

import io.culver.accounts.directory.Accounts;
import io.culver.accounts.session.RevokedLogins;
import io.culver.mailbox.contents.StoredGlobalScripts;
import io.culver.mailbox.expiry.MailExpiry;
import io.culver.mailbox.history.RestoreMail;
import io.culver.mailbox.maildrop.AccountUidls;
import io.culver.mailbox.objects.ObjectCommands;
import io.culver.mailbox.upkeep.MailSettings;
import io.culver.mailbox.watch.DialogueFollowers;
import io.culver.model.MailError;
import io.culver.model.MailException;
import java.util.Optional;

/** The objects of a mailbox node that operations work on. */
public record Services(
        Accounts accounts,
        MailSettings mailSettings,
        RevokedLogins logins,
        RestoreMail restoreMail,
        AccountUidls uidls,
        StoredGlobalScripts globalScripts,
        MailExpiry expiry,
        DialogueFollowers dialogues,
        Optional<ObjectCommands> objects) {
    /** Fails with {@code CANNOT} if the node has no bucket. */
    public ObjectCommands requireObjects() {
        return objects.orElseThrow(() ->
                new MailException(
                        MailError.CANNOT,
                        "no bucket is configured: set culver.objects.endpoint and bucket"));
    }
}
