package io.culver.node.admin.upkeep;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.upkeep.VerifyAccount;
import io.culver.model.LoginName;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Audit;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.walk.job.AccountJob;
import io.culver.node.frame.walk.job.JobOrder;
import io.culver.node.frame.walk.job.News;
import java.util.Optional;
import java.util.function.Consumer;

/** A task resumes with the account that it had not finished. */
@Description(
        name = "account verify",
        right = Right.MAIL,
        task = true,
        reportsProgress = true,
        atStandby = true,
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
        implements Operation.WithProgress<UpkeepTopic, Verified> {

    public VerifyAccounts {
        var _ = new ChosenAccounts(account, all);
    }

    @Override
    public Audit audit() {
        return new ChosenAccounts(account, all).audit("verify-account");
    }

    @Override
    public Verified run(Call<UpkeepTopic> on, Consumer<Verified> progress) {
        return Findings.verify(
                new ChosenAccounts(account, all),
                on,
                on.topic().verification(),
                Boolean.toString(content),
                progress);
    }

    /** Its argument says whether contents are read. */
    static AccountJob job(VerifyAccount verification, HalfDone halfDone) {
        return new AccountJob(
                "verify",
                AccountJob.Kind.STORE,
                UpkeepTopic.ACCOUNTS_AT_ONCE,
                (order, out) -> new Listener(order, halfDone, out).verify(verification));
    }

    private record Listener(JobOrder order, HalfDone halfDone, Consumer<News> out)
            implements VerifyAccount.Listener {
        void verify(VerifyAccount verification) {
            Optional<String> deletion = halfDone.deletion(order);
            deletion.ifPresent(this::difference);
            if (deletion.isEmpty() || halfDone.accounts().deletion().isOpen(order.account())) {
                verification.verify(order.account(), Boolean.parseBoolean(order.argument()), this);
            } else {
                progress(0, 0);
            }
        }

        @Override
        public void state(AccountState state) {
            halfDone.rename(order, state).ifPresent(this::difference);
        }

        @Override
        public void progress(long entries, long messages) {
            out.accept(News.counted(messages, entries));
        }

        @Override
        public void difference(String what) {
            out.accept(News.noted(what));
        }
    }

    @Override
    public void print(Verified result, Output out) {
        result.print(out, account, it -> it.entries() + " entries, " + it.messages() + " messages");
    }
}
