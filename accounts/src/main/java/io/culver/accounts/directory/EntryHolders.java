package io.culver.accounts.directory;

import io.culver.accounts.standing.Standings;
import io.culver.accounts.store.AccountSections;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.Registry;
import io.culver.accounts.store.SharingRecords;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailException;
import io.culver.model.Octets;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds an account by the id of its LDAP entry, so that a person whose name changes there gets no
 * second account. The account's own link decides whether a row is right. Thread-safe.
 *
 * @param isInUse whether the directory's users get accounts by themselves
 */
public record EntryHolders(
        Registry registry,
        Accounts accounts,
        LoginsByAccountId names,
        Standings standings,
        boolean isInUse) {
    private static final Logger log = LoggerFactory.getLogger(EntryHolders.class);

    /** A stored format. */
    private static final int PARTS = 4_096;

    /** Lets the entries to which an account is linked find it. Does not fail. */
    public void note(DirectoryEntry user) {
        if (!isInUse || user.hasPassword()) {
            return;
        }
        try {
            standings.leavers().linkedTo(user.account()).forEach(it -> note(it, user));
        } catch (MailException failure) {
            log.atDebug()
                    .addKeyValue("account", user.account())
                    .setCause(failure)
                    .log("LDAP entry not indexed; the next login or round retries");
        }
    }

    private void note(String id, DirectoryEntry user) {
        Registry.Row wanted = row(id, user.account().toString());
        Optional<Registry.Row> stored = find(id);
        if (stored.equals(Optional.of(wanted))
                || stored.flatMap(it -> holder(id, it)).isPresent()) {
            return;
        }
        names.record(user.account(), user.login());
        Registry.put(registry, stored, wanted);
    }

    /**
     * The account of the person who has a name that no account has. It gets that name, and keeps
     * its former one as an alias. Fails as {@link Accounts#rename}.
     *
     * @param ids of the entries with that name
     */
    public Optional<DirectoryEntry> follow(LoginName name, Set<String> ids) {
        if (!isInUse || ids.size() != 1) {
            return Optional.empty();
        }
        String id = ids.iterator().next();
        return find(id).flatMap(it -> holder(id, it))
                .map(it -> takes(it, name) ? give(it, name) : it);
    }

    /** The directory must not undo what an operator has done: a suspension, or a rename. */
    private boolean takes(DirectoryEntry user, LoginName name) {
        return standings.isOpen(user)
                && !user.hasPassword()
                && !LoginsByAccountId.past(registry, user.account()).contains(name);
    }

    private DirectoryEntry give(DirectoryEntry user, LoginName name) {
        if (standings.leavers().linkedTo(user.account()).size() > 1) {
            accounts.names().addAlias(user.login(), name); // other people use it, too
        } else {
            accounts.rename(user.login(), name, true);
        }
        log.atInfo()
                .addKeyValue("user", name)
                .addKeyValue("former", user.login())
                .addKeyValue("account", user.account())
                .log("Account has got its user's new name in LDAP, and keeps the former one");
        return AccountNames.requireOf(user.account(), accounts.names().entry(name));
    }

    private Optional<DirectoryEntry> holder(String id, Registry.Row row) {
        var account = new AccountId(UUID.fromString(row.value().utf8()));
        return accounts.names()
                .find(account, LoginsByAccountId.recorded(registry, account))
                .filter(_ -> standings.leavers().linkedTo(account).contains(id));
    }

    private Optional<Registry.Row> find(String id) {
        Registry.Row key = row(id, "");
        return registry.find(key.section(), key.name());
    }

    private static Registry.Row row(String id, String account) {
        String key = SharingRecords.derived("ldap-holder", id).toString();
        return new Registry.Row(
                AccountSections.LDAP_HOLDERS.at(Math.floorMod(key.hashCode(), PARTS)).text(),
                key,
                Octets.ofUtf8(account));
    }
}
