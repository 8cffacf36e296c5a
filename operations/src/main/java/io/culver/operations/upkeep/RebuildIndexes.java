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
import java.util.Optional;
import java.util.function.Consumer;

/** A task resumes with the account that it had not finished. */
@Description(
        name = "search rebuild",
        right = Right.MAIL,
        task = true,
        reportsProgress = true,
        text = "Deletes indexes and their copies, and indexes the mail again.")
public record RebuildIndexes(
        @Argument(label = "NAME", text = ChosenAccounts.NAME) Optional<LoginName> account,
        @Argument(option = "--all", text = ChosenAccounts.ALL) boolean all)
        implements Operation<Handled> {

    public RebuildIndexes {
        var _ = new ChosenAccounts(account, all);
    }

    @Override
    public Audit audit() {
        return new ChosenAccounts(account, all).audit("rebuild-index");
    }

    @Override
    public Handled run(Services on) {
        return run(on, _ -> {});
    }

    @Override
    public Handled run(Services on, Consumer<Handled> progress) {
        return Handled.each(
                new ChosenAccounts(account, all),
                on,
                progress,
                (name, counts) ->
                        on.get(SearchUpkeep.class).rebuild(on.accounts().find(name), counts));
    }

    @Override
    public void print(Handled result, Output out) {
        result.latest()
                .ifPresent(it -> {
                    if (it.ended()) {
                        out.line(
                                "%s: rebuilt (%d messages)",
                                account.orElse(it.account()), it.messages());
                    } else {
                        out.progress(
                                "%s: %d of %d messages"
                                        .formatted(it.account(), it.messages(), it.total()));
                    }
                });
    }
}
