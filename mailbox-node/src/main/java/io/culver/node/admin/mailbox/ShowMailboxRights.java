package io.culver.node.admin.mailbox;

import io.culver.mailbox.domain.AccountState;
import io.culver.model.LoginName;
import io.culver.model.MailboxName;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import java.util.List;
import java.util.Optional;

/** Fails with {@code NO_SUCH_MAILBOX}. */
@Description(
        name = "mailbox rights",
        audit = "acl",
        right = Right.MAIL,
        reads = true,
        users = true,
        text = "Shows who else can use a mailbox.")
public record ShowMailboxRights(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account,
        @Argument(label = "MAILBOX", text = "An existing mailbox.") MailboxName mailbox)
        implements Operation<MailboxTopic, ShowMailboxRights.Shown> {

    /**
     * The access control list.
     *
     * @param paused how many of its entries are paused, if any
     */
    public record Shown(List<Share> shares, Optional<Long> paused) {}

    @Override
    public Shown run(Call<MailboxTopic> on) {
        AccountState state = new Mailboxes(on, account).current();
        return new Shown(
                Share.lister(on).apply(state.requireMailbox(mailbox)),
                Share.paused(
                        on.topic().pauses().of(on.accounts().find(account), account, state),
                        mailbox::equals));
    }

    @Override
    public void print(Shown shown, Output out) {
        shown.shares().forEach(it -> out.line("%s %s", it.with(), it.rights()));
        shown.shares().forEach(it -> it.noteNewHolder(out));
        Share.notePaused(shown.paused(), account, out);
    }
}
