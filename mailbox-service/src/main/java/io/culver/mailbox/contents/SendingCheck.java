package io.culver.mailbox.contents;

import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.sieve.FilterMail;
import java.util.List;

/** Decides what the scripts of an account may send for one message. Thread-safe. */
@FunctionalInterface
public interface SendingCheck {
    /** Returns a permit for each mail. A repeated call counts nothing twice. */
    List<FilterMail.Permit> permit(AccountId account, LoginName user, List<FilterMail> mails);
}
