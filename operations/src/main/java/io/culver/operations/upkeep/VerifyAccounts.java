package io.culver.operations.upkeep;

import io.culver.mailbox.contents.DamagedContents;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.upkeep.VerifyAccount;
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
        name = "account verify",
        right = Right.MAIL,
        task = true,
        reportsProgress = true,
        text = {
            "Checks the stored data of accounts against their logs.",
            "Repairs nothing. Prints a line for each difference; the exit code is 1 if there are any."
        })
public record VerifyAccounts(
        @Argument(label = "NAME", text = ChosenAccounts.NAME) Optional<LoginName> account,
        @Argument(option = "--all", text = ChosenAccounts.ALL) boolean all,
        @Argument(
                        option = "--content",
                        text = "Also reads the content of every message and checks its SHA-256.")
                boolean content)
        implements Operation<Verified> {

    public VerifyAccounts {
        var _ = new ChosenAccounts(account, all);
    }

    @Override
    public Audit audit() {
        return new ChosenAccounts(account, all).audit("verify-account");
    }

    @Override
    public Verified run(Services on) {
        return run(on, _ -> {});
    }

    @Override
    public Verified run(Services on, Consumer<Verified> progress) {
        var verification =
                new VerifyAccount(
                        on.get(AccountOwners.class),
                        on.get(Store.class),
                        on.get(DamagedContents.class));
        return new Findings(Findings.earlier(on), progress)
                .verify(
                        new ChosenAccounts(account, all),
                        on,
                        (id, found) -> verification.verify(id, content, new Listener(found)));
    }

    private record Listener(Findings.OfAccount found) implements VerifyAccount.Listener {
        @Override
        public void progress(long entries, long messages) {
            found.progress(messages, entries, 0);
        }

        @Override
        public void difference(String what) {
            found.difference(what);
        }
    }

    @Override
    public void print(Verified result, Output out) {
        result.print(out, account, it -> it.entries() + " entries, " + it.messages() + " messages");
    }
}
