package io.culver.node.admin.encryption;

import io.culver.accounts.store.DirectoryEntry;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import java.util.Optional;

/**
 * What a command reports of one account.
 *
 * @param login absent for an account that is erased, and where only keys were read
 */
public record AccountNote(String id, Optional<LoginName> login, String text) {
    static AccountNote of(DirectoryEntry account, String text) {
        return new AccountNote(account.account().toString(), Optional.of(account.login()), text);
    }

    static AccountNote of(AccountId account, String text) {
        return new AccountNote(account.toString(), Optional.empty(), text);
    }

    String line() {
        return login.map(LoginName::value).orElse("account " + id) + ": " + text;
    }
}
