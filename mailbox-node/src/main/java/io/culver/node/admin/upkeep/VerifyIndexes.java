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
        name = "search verify",
        right = Right.SYSTEM,
        task = true,
        reportsProgress = true,
        atStandby = true,
        text = {
            "Indexes the mail a second time and compares. Changes nothing.",
            "Prints a line for each difference; the exit code is 1 if there are any."
        })
public record VerifyIndexes(
        @Argument(label = "NAME", text = ChosenAccounts.NAME) Optional<LoginName> account,
        @Argument(option = "--all", text = ChosenAccounts.ALL) boolean all)
        implements Operation.WithProgress<UpkeepTopic, Verified> {

    public VerifyIndexes {
        var _ = new ChosenAccounts(account, all);
    }

    @Override
    public Audit audit() {
        return new ChosenAccounts(account, all).audit("verify-index");
    }

    @Override
    public Verified run(Call<UpkeepTopic> on, Consumer<Verified> progress) {
        return Findings.verify(
                new ChosenAccounts(account, all), on, on.topic().indexVerification(), "", progress);
    }

    @Override
    public void print(Verified result, Output out) {
        result.print(
                out,
                account,
                it -> it.messages() + " messages, " + it.expunged() + " more that are expunged");
    }

    static AccountJob job(SearchUpkeep search) {
        return new AccountJob(
                "verify-index",
                AccountJob.Kind.WAITING,
                UpkeepTopic.INDEXES_AT_ONCE,
                (order, out) ->
                        search.verify(
                                order.account(),
                                (messages, expunged) ->
                                        out.accept(News.counted(messages, 0, expunged)),
                                it -> out.accept(News.noted(it))));
    }
}
