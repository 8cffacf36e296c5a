package io.culver.node.admin.upkeep;

import io.culver.model.LoginName;
import io.culver.node.admin.upkeep.grpc.SearchUpkeep;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Audit;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.walk.job.AccountJob;
import io.culver.node.frame.walk.job.News;
import java.util.Optional;
import java.util.function.Consumer;

/** A task resumes with the account that it had not finished. */
@Description(
        name = "search rebuild",
        right = Right.MAIL,
        task = true,
        reportsProgress = true,
        atStandby = true,
        text = "Deletes indexes and their copies, and indexes the mail again.")
public record RebuildIndexes(
        @Argument(label = "NAME", text = ChosenAccounts.NAME) Optional<LoginName> account,
        @Argument(option = "--all", text = ChosenAccounts.ALL) boolean all)
        implements Operation.WithProgress<UpkeepTopic, Handled> {

    public RebuildIndexes {
        var _ = new ChosenAccounts(account, all);
    }

    @Override
    public Audit audit() {
        return new ChosenAccounts(account, all).audit("rebuild-index");
    }

    @Override
    public Handled run(Call<UpkeepTopic> on, Consumer<Handled> progress) {
        return Handled.each(
                new ChosenAccounts(account, all),
                on,
                on.topic().all(),
                on.topic().rebuilding(),
                progress,
                true);
    }

    @Override
    public void print(Handled result, Output out) {
        result.latest()
                .ifPresent(it -> {
                    Optional<String> skipped =
                            result.notes().stream()
                                    .filter(note -> note.startsWith(it.account() + ": "))
                                    .findAny();
                    if (skipped.isPresent()) {
                        out.failure(skipped.get());
                    } else if (it.ended()) {
                        out.line(
                                "%s: rebuilt (%d messages)",
                                account.orElse(it.account()), it.messages());
                    } else {
                        out.progress(
                                "%s: %s of %s messages"
                                        .formatted(it.account(), it.messages(), it.total()));
                    }
                });
    }

    static AccountJob job(SearchUpkeep search) {
        return new AccountJob(
                "rebuild-index",
                AccountJob.Kind.WAITING,
                UpkeepTopic.INDEXES_AT_ONCE,
                (order, out) ->
                        search.rebuild(
                                order.account(),
                                (done, total) -> out.accept(News.counted(done, total))));
    }
}
