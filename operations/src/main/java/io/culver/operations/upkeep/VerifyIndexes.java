package io.culver.operations.upkeep;

import io.culver.mailbox.grpc.SearchUpkeep;
import io.culver.model.LoginName;
import io.culver.operations.api.Argument;
import io.culver.operations.api.Audit;
import io.culver.operations.api.Description;
import io.culver.operations.api.Operation;
import io.culver.operations.api.Output;
import io.culver.operations.api.Right;
import io.culver.operations.api.Services;
import io.culver.operations.task.Relay;
import java.util.Optional;
import java.util.function.Consumer;

/** A task resumes with the account that it had not finished. */
@Description(
        name = "search verify",
        right = Right.SYSTEM,
        task = true,
        reportsProgress = true,
        text = {
            "Indexes the mail a second time and compares. Changes nothing.",
            "Prints a line for each difference; the exit code is 1 if there are any."
        })
public record VerifyIndexes(
        @Argument(label = "NAME", text = ChosenAccounts.NAME) Optional<LoginName> account,
        @Argument(option = "--all", text = ChosenAccounts.ALL) boolean all)
        implements Operation<Verified> {

    public VerifyIndexes {
        var _ = new ChosenAccounts(account, all);
    }

    @Override
    public Audit audit() {
        return new ChosenAccounts(account, all).audit("verify-index");
    }

    @Override
    public Verified run(Services on) {
        return run(on, _ -> {});
    }

    @Override
    public Verified run(Services on, Consumer<Verified> progress) {
        SearchUpkeep search = on.get(SearchUpkeep.class);
        Verified earlier = Findings.earlier(on);
        return Relay.run(
                earlier,
                progress,
                report ->
                        new Findings(earlier, report)
                                .verify(
                                        new ChosenAccounts(account, all),
                                        on,
                                        (id, found) ->
                                                search.verify(
                                                        id,
                                                        (messages, expunged) ->
                                                                found.progress(
                                                                        messages, 0, expunged),
                                                        found::difference)));
    }

    @Override
    public void print(Verified result, Output out) {
        result.print(
                out,
                account,
                it -> it.messages() + " messages, " + it.expunged() + " more that are expunged");
    }
}
