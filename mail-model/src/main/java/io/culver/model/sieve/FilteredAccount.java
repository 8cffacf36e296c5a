package io.culver.model.sieve;

import io.culver.model.ListedMailbox;
import io.culver.model.MailboxName;
import io.culver.model.NameForm;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What is needed to filter a message for an account.
 *
 * @param script the active Sieve script; empty if there is none
 * @param included the scripts that it may include, by name
 * @param mailboxes empty if no script can test which exist
 * @param nameForm the form of mailbox names; from a mailbox node, only the account's own
 * @param mailbox where {@code keep} stores the message
 * @param seen keys of remembered ids, as {@link SeenIds} makes them
 * @param global the stored scripts for all users, if the {@link FilterOffer} has another version
 */
public record FilteredAccount(
        String script,
        Map<String, String> included,
        List<ListedMailbox> mailboxes,
        Optional<NameForm> nameForm,
        MailboxName mailbox,
        Set<String> seen,
        Optional<GlobalScripts> global) {
    public FilteredAccount {
        included = Map.copyOf(included);
        mailboxes = List.copyOf(mailboxes);
        seen = Set.copyOf(seen);
    }

    /** With the form of names that holds where this is the setting. */
    public FilteredAccount withSetting(NameForm setting) {
        return new FilteredAccount(
                script,
                included,
                mailboxes,
                Optional.of(setting.forAccount(nameForm)),
                mailbox,
                seen,
                global);
    }
}
