package io.culver.node.feature.transfer;

import io.culver.model.LoginName;
import io.culver.model.MailboxName;
import io.culver.node.frame.api.Output;
import java.util.List;
import java.util.Optional;

/**
 * The progress and the result of {@link OpenAccounts}.
 *
 * @param notes how many differences and remarks there were
 * @param examples the first hundred refusals and notes
 * @param latest absent in the result
 */
public record Opened(
        long opened, long refused, long notes, List<Step> examples, Optional<Step> latest) {
    /** What has happened to an account. */
    public enum Kind {
        OPENED,
        REFUSED,
        NOTE
    }

    /**
     * News of one account.
     *
     * @param text the reason or the note
     * @param mailboxes of an account that is opened
     */
    public record Step(LoginName account, Kind kind, String text, List<Mailbox> mailboxes) {
        void print(Output out, boolean withMailboxes) {
            switch (kind) {
                case OPENED -> out.line("account %s opened", account);
                case REFUSED -> {
                    out.note("culver: " + account + " is not opened: " + text);
                    out.fails();
                }
                case NOTE -> out.note(account + ": " + text);
            }
            if (withMailboxes) {
                mailboxes.forEach(it ->
                        out.line(
                                "  %s: %d messages, UIDVALIDITY %d, UIDNEXT %d",
                                it.name(), it.messages(), it.uidValidity(), it.uidNext()));
            }
        }
    }

    /** The numbers of a mailbox. */
    public record Mailbox(MailboxName name, long messages, long uidValidity, long uidNext) {}
}
