package io.culver.node.admin.account;

import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.UncheckedIo;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Audit;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import java.util.Optional;

/** Fails with {@code NO_SUCH_ACCOUNT}; {@code INVALID} for an alias. */
@Description(
        name = "account delete",
        audit = "delete-account",
        right = Right.ACCOUNTS,
        takesLong = true,
        givesNoAccess = true,
        text = {
            "Deletes an account. Nobody can log in to it any more.",
            "Until the retention period is over, undelete restores it.",
            "A standby keeps it for its history, also with --now, until 'site erase' is run there."
        })
public record DeleteAccount(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account,
        @Argument(
                        option = "--now",
                        text =
                                "Orders the erasure of its mail, and of its packs and exports that wait for a download. It cannot be undeleted.")
                boolean now)
        implements Operation<AccountTopic, DeleteAccount.Deleted> {
    /**
     * The result.
     *
     * @param namesakes after an erasure: the ids of deleted accounts with this name that can still
     *     be undeleted, with commas
     */
    public record Deleted(Optional<String> namesakes) {}

    @Override
    public boolean deletesForGood() {
        return now;
    }

    @Override
    public boolean defersDeletion() {
        return true;
    }

    @Override
    public Deleted run(Call<AccountTopic> on) {
        if (on.directory().find(account).isEmpty()) {
            on.accounts().deletion().awaitEarlier(account);
            Optional<String> deleted = namesakes(on);
            if (deleted.isPresent()) {
                throw new MailException(
                        MailError.NO_SUCH_ACCOUNT, "No such account, but " + hint(deleted.get()));
            }
        }
        AccountId id = on.accounts().find(account);
        if (now && !on.caller().isOperator() && on.topic().copy().mayLackHolds()) {
            on.accounts().deletion().deleteAtNextSweep(account);
        } else if (now) {
            on.accounts().deletion().deleteNow(account);
        } else {
            on.accounts().deletion().delete(account);
        }
        if (now) {
            Audit.logErasure(on.caller(), account, id);
        }
        UncheckedIo.run(() -> on.topic().sources().delete(id));
        return new Deleted(namesakes(on));
    }

    @Override
    public void print(Deleted done, Output out) {
        if (now) {
            // A legal hold defers the erasure, and the caller must not learn of that.
            out.line(
                    "account %s deleted for good; erasure of mail, passwords and login history ordered",
                    account);
            out.line("left to the next sweep: names of mailboxes, flags, search index");
            out.line("left to you: backups, log files, and copies that were exported");
            done.namesakes().ifPresent(it -> out.note(hint(it)));
            out.note("if you have a standby, also run 'culver site erase' there");
        } else {
            out.line("account %s deleted", account);
        }
    }

    private Optional<String> namesakes(Call<AccountTopic> on) {
        if (!now) {
            return Optional.empty();
        }
        return on.directory().findDeletions(account.spellings()).stream()
                .filter(it -> account.spellings().contains(it.entry().login()))
                .filter(on.accounts().deletion()::isRestorable)
                .map(it -> it.entry().account())
                .filter(it -> !on.hides(it))
                .map(AccountId::toString)
                .sorted()
                .reduce((some, next) -> some + ", " + next);
    }

    private String hint(String ids) {
        return "deleted accounts with this name still have their mail: run 'site erase %s --id ID' with the ids %s"
                .formatted(account, ids);
    }
}
