package io.culver.standalone.backup;

import io.culver.accounts.store.Deletion;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.PasswordHash;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;

/** The record of a deleted account, as JSON has it. */
record StoredDeletion(
        UUID account,
        String login,
        List<String> aliases,
        String hash,
        boolean disabled,
        long milliseconds) {
    static List<StoredDeletion> of(List<Deletion> deletions) {
        return deletions.stream().map(StoredDeletion::of).toList();
    }

    private static StoredDeletion of(Deletion deletion) {
        DirectoryEntry entry = deletion.entry();
        return new StoredDeletion(
                entry.account().value(),
                entry.login().value(),
                entry.aliases().stream().map(LoginName::value).toList(),
                entry.hash().phc(),
                entry.isDisabled(),
                deletion.time().toEpochMilli());
    }

    Deletion deletion() {
        var entry =
                new DirectoryEntry(
                        new LoginName(login),
                        new AccountId(account),
                        new PasswordHash(hash),
                        aliases.stream().map(LoginName::new).collect(Collectors.toSet()),
                        disabled);
        return new Deletion(entry, Instant.ofEpochMilli(milliseconds));
    }
}
