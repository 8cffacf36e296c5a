package io.culver.node.admin.account;

import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Audit;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.api.TakeOver;
import io.culver.node.frame.api.WrongUsage;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Fails with {@code NO_SUCH_ACCOUNT}. Of all accounts, those that accept no changes are skipped.
 */
@Description(
        name = "account resync",
        right = Right.ACCOUNTS,
        task = true,
        reportsProgress = true,
        text = {
            "Makes mail clients load all mail of accounts anew, after a backup was restored.",
            "Gives every mailbox a new UIDVALIDITY. Messages keep their flags and dates.",
            "With --all, it also does what 'cluster adopt' does without options."
        })
public record ResyncAccount(
        @Argument(label = "NAME", text = "The account's login name.") Optional<LoginName> account,
        @Argument(option = "--all", text = "All accounts.") boolean all)
        implements Operation.WithProgress<AccountTopic, ResyncAccount.Resynced> {

    /** The skipped accounts that a result names. */
    static final int NAMED = 20;

    public ResyncAccount {
        if (account.isPresent() == all) {
            throw new WrongUsage("Give either a NAME or --all");
        }
    }

    /**
     * Numbers of accounts so far.
     *
     * @param latest the account that was resynchronized just now
     * @param firstSkipped at most 20, in the last result
     * @param takenOver in the last result, if the store was a copy
     */
    public record Resynced(
            long resynced,
            Optional<LoginName> latest,
            long skipped,
            List<Skipped> firstSkipped,
            Optional<TakeOver.Result> takenOver) {
        public Resynced(
                long resynced,
                Optional<LoginName> latest,
                long skipped,
                List<Skipped> firstSkipped) {
            this(resynced, latest, skipped, firstSkipped, Optional.empty());
        }
    }

    /** An account that accepts no changes, such as one that is being moved. */
    public record Skipped(LoginName account, MailError error, String reason) {}

    @Override
    public Audit audit() {
        Audit audit = Audit.of("renew-uid-validity");
        return account.map(audit::withAccount).orElse(audit);
    }

    @Override
    public boolean isTask() {
        return all;
    }

    @Override
    public Resynced run(Call<AccountTopic> on, Consumer<Resynced> progress) {
        if (account.isPresent()) {
            on.topic().settings().renewUidValidity(account.get());
            return new Resynced(1, account, 0, List.of());
        }
        Resynced result = new ResyncWalk(on, audit(), progress).run();
        if (!on.caller().rights().contains(Right.SYSTEM)) {
            return result;
        }
        var sums = new Resynced(result.resynced(), Optional.empty(), result.skipped(), List.of());
        Optional<TakeOver.Result> takenOver = Optional.empty();
        if (on.topic().copy().since().isEmpty()) { // restored by other means than Culver's
            on.topic().lostEvents().record();
            on.topic().waiting().begin();
        } else {
            var _ = on.topic().succession().retireFormer(false);
            takenOver =
                    Optional.of(
                            on.topic()
                                    .takeOver()
                                    .run(
                                            TakeOver.Order.USUAL,
                                            on.caller(),
                                            () -> progress.accept(sums)));
        }
        on.topic().copy().declareOriginal();
        return new Resynced(
                result.resynced(),
                result.latest(),
                result.skipped(),
                result.firstSkipped(),
                takenOver);
    }

    @Override
    public void print(Resynced result, Output out) {
        result.takenOver().ifPresent(it -> it.print(out));
        result.latest().ifPresent(it -> out.line("mail programs load %s anew", account.orElse(it)));
        result.firstSkipped().forEach(it -> out.failure(it.account() + ": " + it.reason()));
        if (result.firstSkipped().size() == NAMED && result.skipped() > NAMED) {
            out.failure(
                    (result.skipped() - NAMED)
                            + " further accounts were skipped; the audit log names them");
        }
    }
}
