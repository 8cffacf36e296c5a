package io.culver.mailbox.email;

import io.culver.mailbox.domain.Answer;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.NewMessage;
import io.culver.mailbox.domain.OpenCommit;
import io.culver.mailbox.domain.Request;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxId;
import io.culver.model.UidSet;
import io.culver.model.email.ObjectChanges;
import io.culver.model.email.SetError;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Puts a stored content into its mailboxes: one append, and copies of it. RFC 8621 §4.8 */
public final class EmailAddition extends EmailPlan {
    private final Set<MailboxId> mailboxes;
    private final NewMessage stored;
    private NewMessage added;

    public EmailAddition(Known known, Set<MailboxId> mailboxes, NewMessage stored) {
        super(known, ObjectChanges.Type.EMAIL);
        this.mailboxes = mailboxes;
        this.stored = stored;
        added = stored;
    }

    /** That of the first attempt, if the call was repeated. */
    public NewMessage added() {
        return added;
    }

    @Override
    Map<Long, SetError> decide(OpenCommit commit, EmailView view) {
        if (commit.earlier().orElse(null) instanceof Answer.Appended(var first)) {
            added =
                    commit.state()
                            .mailbox(first.mailbox())
                            .flatMap(it ->
                                    NewMessage.stream(it.messages().select(first.uids())).findAny())
                            .orElseThrow(() ->
                                    new MailException(
                                            MailError.OUTCOME_UNKNOWN,
                                            "The email has moved since the first attempt"));
            return Map.of();
        }
        List<MailboxState> targets = targets(view, mailboxes, List.of());
        targets.forEach(it -> requireChangeable(view, it, stored.flags()));
        MailboxState first = targets.getFirst();
        UidSet uid = UidSet.of(commit.state().nextUid(first));
        commit.add(new Request.AppendMessages(first.name(), List.of(stored)));
        targets.stream()
                .skip(1)
                .forEach(it -> commit.add(new Request.CopyMessages(first.id(), uid, it.name())));
        return Map.of();
    }
}
