package io.culver.node.admin.account;

import io.culver.accounts.store.DirectoryEntry;
import io.culver.model.LoginName;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Audit;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import java.util.Optional;

/** Fails with {@code NO_SUCH_ACCOUNT}, {@code ALREADY_EXISTS}, {@code LIMIT} or {@code INVALID}. */
@Description(
        name = "account alias",
        right = Right.ACCOUNTS,
        text = {
            "Adds names to an account, or removes them.",
            "Users can log in with each name of their account. The alias @example.org is a catch-all: it gets the mail for unknown names of that domain."
        })
public record ChangeAlias(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account,
        @Argument(
                        label = "ALIAS",
                        text = "Further names, such as ada.king@example.org.",
                        repeats = true)
                LoginName alias,
        @Argument(option = "--remove", text = "Removes these aliases.") boolean remove)
        implements Operation<AccountTopic, Operation.Done> {
    @Override
    public Audit audit() {
        return Audit.of(remove ? "remove-alias" : "add-alias")
                .withAccount(account)
                .withNewName(alias);
    }

    @Override
    public Done run(Call<AccountTopic> on) {
        if (remove) {
            on.accounts().removeAlias(account, alias);
        } else {
            requireFree(on, account, alias);
            on.accounts().names().addAlias(account, alias);
        }
        return new Done();
    }

    /** Only makes the refusal helpful: the directory decides. */
    static void requireFree(Call<AccountTopic> on, LoginName account, LoginName name) {
        Optional<DirectoryEntry> holder =
                on.directory()
                        .find(name)
                        .filter(it -> !it.account().equals(on.accounts().find(account)));
        if (holder.isPresent()) {
            throw on.topic()
                    .access()
                    .taken(
                            on.caller(),
                            holder.get(),
                            "for one address of several people, see 'group address add'");
        }
    }

    @Override
    public void print(Done done, Output out) {
        out.line("alias %s %s", alias, remove ? "removed" : "added");
    }
}
