package io.culver.accounts.directory;

import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.model.LoginName;
import java.time.Instant;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * A directory in which all {@linkplain NameForms forms} of a name belong to the same account, such
 * as {@code alice} and {@code alice@example.org}. If two accounts had such names before, each keeps
 * its own.
 */
public final class EquivalentNames extends ForwardingDirectory {

    private final NameForms forms;

    public EquivalentNames(AccountDirectory all, NameForms forms) {
        super(all);
        this.forms = forms;
    }

    @Override
    public Optional<DirectoryEntry> find(LoginName name) {
        return first(name, all::find);
    }

    @Override
    public Optional<DirectoryEntry> findQuickly(LoginName name) {
        return first(name, all::findQuickly);
    }

    private Optional<DirectoryEntry> first(
            LoginName name, Function<LoginName, Optional<DirectoryEntry>> entries) {
        return forms.of(name).stream().map(entries).flatMap(Optional::stream).findFirst();
    }

    @Override
    public boolean add(DirectoryEntry entry) {
        return !isTaken(entry.names(), entry) && all.add(entry);
    }

    @Override
    public Outcome replace(DirectoryEntry entry, DirectoryEntry next) {
        Set<LoginName> added = new HashSet<>(next.names());
        added.removeAll(entry.names());
        return isTaken(added, next) ? Outcome.TAKEN : all.replace(entry, next);
    }

    /** Whether another account has one of the names in another form. The store checks the rest. */
    private boolean isTaken(Set<LoginName> names, DirectoryEntry entry) {
        return names.stream()
                .filter(name -> forms.of(name).size() > 1)
                .flatMap(name -> find(name).stream())
                .anyMatch(it -> !it.account().equals(entry.account()));
    }

    @Override
    public boolean delete(LoginName name, Instant time) {
        return find(name).filter(entry -> all.delete(entry.login(), time)).isPresent();
    }
}
