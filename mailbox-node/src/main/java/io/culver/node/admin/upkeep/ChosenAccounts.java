package io.culver.node.admin.upkeep;

import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.frame.api.Audit;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.WrongUsage;
import io.culver.node.frame.walk.AllAccounts;
import io.culver.node.frame.walk.WalkListener;
import io.culver.node.frame.walk.WalkPosition;
import io.culver.node.frame.walk.job.AccountJob;
import io.culver.node.frame.walk.job.JobOrder;
import io.culver.node.frame.walk.job.News;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/** One account, or all. */
public record ChosenAccounts(Optional<LoginName> account, boolean all) {
    public static final String NAME = "The account's login name.";
    public static final String ALL = "All accounts.";

    public ChosenAccounts {
        if (account.isPresent() == all) {
            throw new WrongUsage("Give either a NAME or --all");
        }
    }

    public Audit audit(String action) {
        return account.map(Audit.of(action)::withAccount).orElse(Audit.of(action));
    }

    /** Runs a job for the accounts after a position. */
    void run(
            Call<?> on,
            AllAccounts accounts,
            AccountJob job,
            String argument,
            WalkPosition from,
            WalkListener listener) {
        if (account.isEmpty()) {
            accounts.walk(job, argument, from, listener);
        } else if (from.equals(WalkPosition.START)) {
            var totals = new AtomicReference<>(News.NONE);
            job.run(
                    new JobOrder(on.accounts().find(account.get()), account, argument),
                    it -> {
                        if (!it.counts().isEmpty()) {
                            totals.set(it);
                        }
                        listener.news(
                                account.get(),
                                it.note().isPresent() ? it : Objects.requireNonNull(totals.get()));
                    });
            listener.ended(
                    account.get(),
                    Objects.requireNonNull(totals.get()),
                    WalkPosition.after(account.get()));
        }
    }

    void visit(LoginName name, Consumer<LoginName> work) {
        try {
            work.accept(name);
        } catch (MailException e) {
            if (!all || e.error() != MailError.NO_SUCH_ACCOUNT) {
                throw e;
            }
        }
    }
}
