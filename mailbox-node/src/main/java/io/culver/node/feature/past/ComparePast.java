package io.culver.node.feature.past;

import io.culver.mailbox.domain.MailboxState;
import io.culver.model.LoginName;
import io.culver.model.MailboxName;
import io.culver.node.feature.past.history.AccountPast;
import io.culver.node.feature.past.history.EmailSet;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/** Fails with {@code CANNOT} if the past is not kept that long. */
@Description(
        name = "account past",
        audit = "compare-past",
        right = Right.MAIL,
        reads = true,
        users = true,
        takesLong = true,
        text = "Shows how many messages each mailbox has now, and how many it had at a time.")
public record ComparePast(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account,
        @Argument(option = "--at", label = "TIME", text = "The time to compare with.") Instant at)
        implements Operation<PastTopic, ComparePast.Comparison> {
    /**
     * All mailboxes, by the name that they had.
     *
     * @param keptSince the earliest time that can be shown and restored
     */
    public record Comparison(List<Mailbox> mailboxes, Instant keptSince) {}

    /**
     * One mailbox. A number is absent if the mailbox did not exist at its time.
     *
     * @param renamedTo its present name, if that is another one
     * @param gone those of its messages from then that it lacks now
     */
    public record Mailbox(
            MailboxName name,
            Optional<MailboxName> renamedTo,
            Optional<Long> messagesThen,
            Optional<Long> messagesNow,
            Optional<Long> gone) {
        private static Mailbox of(AccountPast.ThenAndNow both) {
            return new Mailbox(
                    both.name(),
                    both.now().map(MailboxState::name).filter(name -> !name.equals(both.name())),
                    both.then().map(mailbox -> mailbox.messages().count()),
                    both.now().map(mailbox -> mailbox.messages().count()),
                    both.then().map(then -> countGone(then, both.now())));
        }

        private static long countGone(MailboxState then, Optional<MailboxState> now) {
            EmailSet former = EmailSet.of(then.messages());
            EmailSet present =
                    now.map(mailbox -> EmailSet.of(mailbox.messages())).orElseGet(EmailSet::new);
            return former.minus(present).size();
        }
    }

    @Override
    public Comparison run(Call<PastTopic> on) {
        return Replays.of(
                account,
                on,
                id ->
                        new Comparison(
                                on.topic().past().compare(id, at).stream()
                                        .map(Mailbox::of)
                                        .toList(),
                                on.topic()
                                        .owners()
                                        .owner(id)
                                        .kept()
                                        .since()
                                        .truncatedTo(ChronoUnit.SECONDS)
                                        .plusSeconds(1)));
    }

    @Override
    public void print(Comparison comparison, Output out) {
        for (Mailbox it : comparison.mailboxes()) {
            out.line(
                    "%s: %s, %s%s",
                    it.name(),
                    it.messagesThen().map(count -> "then " + count).orElse("new"),
                    it.messagesNow().map(count -> "now " + count).orElse("now deleted"),
                    it.renamedTo().map(name -> " in \"" + name + '"').orElse(""));
        }
    }
}
