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
            "With --all, it also declares a restored backup the original: webhooks, spam filter and waiting tasks go on."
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
     */
    public record Resynced(
            long resynced, Optional<LoginName> latest, long skipped, List<Skipped> firstSkipped) {}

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
        if (on.caller().rights().contains(Right.SYSTEM)) {
            if (on.topic().copy().since().isEmpty()) { // restored by other means than Culver's
                on.topic().lostEvents().record();
                on.topic().waiting().begin();
            } else {
                var _ = on.topic().succession().retireFormer(false);
            }
            on.topic().copy().declareOriginal();
        }
        return result;
    }

    @Override
    public void print(Resynced result, Output out) {
        result.latest().ifPresent(it -> out.line("mail programs load %s anew", account.orElse(it)));
        result.firstSkipped().forEach(it -> out.failure(it.account() + ": " + it.reason()));
        if (result.firstSkipped().size() == NAMED && result.skipped() > NAMED) {
            out.failure(
                    (result.skipped() - NAMED)
                            + " further accounts were skipped; the audit log names them");
        }
    }
}
