package io.culver.node.admin.account;

import io.culver.accounts.intent.Intents;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Audit;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;

/** Fails with {@code NO_SUCH_ACCOUNT} or {@code ALREADY_EXISTS}. */
@Description(
        name = "account rename",
        right = Right.ACCOUNTS,
        text = "Gives an account another login name. Its password, mail and aliases stay.")
public record RenameAccount(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account,
        @Argument(label = "NEW-NAME", text = "The new login name.") LoginName newName,
        @Argument(option = "--keep", text = "Keeps the old name as an alias.") boolean keep)
        implements Operation<AccountTopic, Operation.Done> {
    @Override
    public Audit audit() {
        return Audit.of("rename-account").withAccount(account).withNewName(newName);
    }

    @Override
    public Done run(Call<AccountTopic> on) {
        // The caller of a repetition takes "no such account" to mean that all is done.
        Intents intents = on.accounts().intents();
        on.directory()
                .find(newName)
                .flatMap(it -> intents.find(it.account()))
                .filter(it -> it.names().contains(account))
                .ifPresent(intents::await);
        if (!on.caller().rights().contains(Right.SYSTEM)
                && on.topic()
                        .suspended()
                        .containsDomainOf(on.accounts().names().entry(account).login())) {
            // A name in another domain would end the suspension for this account.
            throw new MailException(
                    MailError.PERMISSION_DENIED,
                    "renaming an account of a suspended domain needs the right system");
        }
        ChangeAlias.requireFree(on, account, newName);
        on.accounts().rename(account, newName, keep);
        return new Done();
    }

    @Override
    public void print(Done done, Output out) {
        out.line("account %s renamed to %s", account, newName);
    }
}
