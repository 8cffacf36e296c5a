package io.culver.node.feature.past;

import io.culver.model.LoginName;
import io.culver.model.MailboxName;
import io.culver.model.ModSeq;
import io.culver.node.feature.past.history.AccountHistory;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Paged;
import io.culver.node.frame.api.Right;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Fails with {@code CANNOT} if the past is not kept that long. */
@Description(
        name = "account history",
        audit = "show-history",
        right = Right.MAIL,
        reads = true,
        users = true,
        takesLong = true,
        text =
                "Shows the changes of an account, oldest first: time, mod-sequence, kind, mailbox,"
                        + " number of messages, and details such as UIDs.")
public record ShowHistory(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account,
        @Argument(
                        option = "--mailbox",
                        label = "MAILBOX",
                        text = "Only this mailbox, by the name that it had at that time.")
                Optional<MailboxName> mailbox,
        @Argument(option = "--since", label = "TIME", text = "Only changes from this time on.")
                Optional<Instant> since,
        @Argument(option = "--until", label = "TIME", text = "Only changes up to this time.")
                Optional<Instant> until,
        @Argument(
                        option = "--sessions",
                        text =
                                "Adds the session that made each change: of a login, its id,"
                                        + " credential, address and program.")
                boolean sessions,
        @Argument(isInCommand = false, text = "Begins with the latest change.") boolean newestFirst,
        @Argument(isInCommand = false, text = Paged.AFTER) Optional<String> after,
        @Argument(isInCommand = false, text = Paged.LIMIT) Optional<Integer> limit)
        implements Operation<PastTopic, ShowHistory.Changes>, Paged {
    /** A page of changes. Each has its author, whether or not {@code sessions} is given. */
    public record Changes(List<HistoryChange> changes, Optional<String> next) {}

    @Override
    public Changes run(Call<PastTopic> on) {
        int size = pageSize();
        Optional<ModSeq> cursor = Cursors.of(this).map(ModSeq::new);
        var filter = new AccountHistory.ChangeFilter(mailbox, since, until);
        AccountHistory history = on.topic().history();
        return Replays.of(
                account,
                on,
                id -> {
                    List<AccountHistory.Line> lines =
                            newestFirst
                                    ? history.latest(id, filter, cursor, size)
                                    : history.page(id, filter, cursor, size);
                    var authors = ChangeAuthor.shownTo(on, id);
                    return new Changes(
                            lines.stream()
                                    .map(it -> HistoryChange.of(it, authors.apply(it.author())))
                                    .toList(),
                            lines.size() == size
                                    ? Cursors.at(lines.getLast().seq().value())
                                    : Optional.empty());
                });
    }

    @Override
    public boolean printsEachPage() {
        return true;
    }

    @Override
    public void print(Changes page, Output out) {
        page.changes()
                .forEach(it -> out.line("%s%s", it.text(), sessions ? it.by().sessionText() : ""));
    }
}
