package io.culver.mailbox.operation.api;

import io.culver.accounts.directory.Accounts;
import io.culver.accounts.session.RevokedLogins;
import io.culver.mailbox.history.RestoreMail;
import io.culver.mailbox.watch.DialogueFollowers;

/** The objects of a mailbox node that operations work on. */
public record Services(
        Accounts accounts,
        RevokedLogins logins,
        RestoreMail restoreMail,
        DialogueFollowers dialogues) {}
