package io.culver.accounts.directory;

import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.model.AccountId;

/** A directory whose login names are also {@linkplain LoginsByAccountId recorded by account}. */
public final class RecordingDirectory extends ForwardingDirectory {
    private final LoginsByAccountId names;

    public RecordingDirectory(AccountDirectory all, LoginsByAccountId names) {
        super(all);
        this.names = names;
    }

    @Override
    public boolean add(DirectoryEntry entry) {
        return names.naming(entry.account(), entry.login(), entry.login(), () -> all.add(entry));
    }

    @Override
    public Outcome replace(DirectoryEntry entry, DirectoryEntry next) {
        return entry.login().equals(next.login())
                ? all.replace(entry, next)
                : names.naming(
                        entry.account(),
                        entry.login(),
                        next.login(),
                        () -> all.replace(entry, next));
    }

    /** An account that is undeleted keeps its record. */
    @Override
    public void forgetDeletion(AccountId account) {
        if (names.find(account).isEmpty()) {
            names.forget(account);
        }
        all.forgetDeletion(account);
    }
}
