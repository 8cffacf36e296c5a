package io.culver.node.feature.takeover;

import io.culver.accounts.access.ExtraCredential;
import io.culver.accounts.credential.CredentialRepository;
import io.culver.accounts.credential.SealedCredentials;
import io.culver.accounts.directory.AccessChange;
import io.culver.accounts.directory.AccountDeletion;
import io.culver.accounts.directory.Groups;
import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.AccountStore;
import io.culver.accounts.store.Deletion;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.PasswordHash;
import io.culver.accounts.store.Registry;
import io.culver.mailbox.owner.AccountOwner;
import io.culver.model.AccountId;
import io.culver.model.Cause;
import io.culver.model.GroupName;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.admin.sender.Delegates;
import io.culver.node.admin.sender.SenderSections;
import io.culver.node.feature.jmap.push.PushSections;
import io.culver.node.feature.takeover.later.Exclusions;
import io.culver.node.feature.takeover.later.LaterCredentials;
import io.culver.node.feature.takeover.later.LaterRestrictions;
import io.culver.node.feature.takeover.later.LaterRights;
import io.culver.node.frame.access.AccessSections;
import io.culver.node.frame.access.LoginDemands;
import io.culver.node.frame.api.Repetition;
import io.culver.node.frame.api.Table;
import io.culver.node.frame.api.TakeOver;
import io.culver.node.frame.record.DeclaredRows;
import io.culver.storage.catalogue.Catalogue;
import io.culver.storage.catalogue.Section;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Compares one account of a restored store with a later record. Each kind of change is repeated,
 * also if another is unreadable.
 */
record RestoredAccount(
        RestoredParts here,
        LaterStore later,
        TakeOver.Order order,
        Findings findings,
        DirectoryEntry own) {

    /** Ways in that a logout, their use or a lock-out deletes. */
    private static final List<Map.Entry<String, Section>> PASSING =
            List.of(
                    Map.entry("a login to the console", AccessSections.CONSOLE),
                    Map.entry("the login link", AccessSections.LOGIN_LINKS),
                    Map.entry("push", PushSections.SUBSCRIPTIONS));

    private static final String WITHOUT_KEY =
            "; it lacks its data key, as a shredded account does, and stays closed. If you ever recover it, repeat its revocations";

    private AccountId id() {
        return own.account();
    }

    private void repeat(Supplier<List<Repetition>> plan) {
        findings.repeat(own.login(), plan);
    }

    /**
     * For an account that has its name. The deletion comes last, so that an undeletion revives
     * nothing.
     */
    void compare() {
        repeat(() -> later.trace(own).map(this::compareWith).orElse(List.of()));
    }

    private List<Repetition> compareWith(LaterStore.Trace trace) {
        DirectoryEntry there = trace.entry().orElse(own);
        // A shredded account has no key. Its deletion ends all access that cannot be compared.
        boolean lacksKey =
                trace.isDeleted()
                        && Cause.MISSING_KEY.otherwise(
                                () -> here.owners().guard().lacksKey(id()), false);
        if (lacksKey) {
            findings.expectMissingKey(own.login());
        }
        repeat(() -> credentials(there, this::setPassword));
        if (order.scope() == TakeOver.Scope.CREDENTIALS) {
            return List.of();
        }
        repeat(this::rights);
        repeat(this::restrictions);
        repeat(this::passing);
        repeat(this::senders);
        repeat(this::groups);
        List<Repetition> all = new ArrayList<>();
        if (there.isDisabled() && !own.isDisabled()) {
            all.add(Repetition.revoking("the account is disabled", this::disable));
        }
        all.addAll(trace.isDeleted() ? List.of(deletion(lacksKey)) : names(there));
        return List.copyOf(all);
    }

    /**
     * For one that is deleted in the backup, and may have been in use again since. Its log accepts
     * no changes.
     */
    void compareDeleted(Deletion deletion) {
        repeat(() ->
                later.trace(own)
                        .flatMap(LaterStore.Trace::entry)
                        .map(there -> credentials(there, hash -> replace(deletion, own.with(hash))))
                        .orElse(List.of()));
    }

    /** A store keeps a record that has the same time. */
    private void replace(Deletion deletion, DirectoryEntry next) {
        here.records().directory().putDeletion(new Deletion(next, deletion.time().plusMillis(1)));
    }

    /** If only the other credentials are unreadable, the password is still compared. */
    private List<Repetition> credentials(DirectoryEntry there, Consumer<PasswordHash> password) {
        if (here.records().credentials() instanceof SealedCredentials sealed
                && sealed.lacksKey(id())) {
            throw Cause.MISSING_KEY.because("that of its credentials");
        }
        var repository = new CredentialRepository(here.records().credentials());
        List<ExtraCredential> others;
        try {
            others = later.credentials(own);
        } catch (LaterStore.Unreadable _) {
            others = repository.list(id());
        }
        var credentials = new LaterCredentials(there.hash(), others);
        if (order.scope() == TakeOver.Scope.CREDENTIALS && !credentials.mayReplace(own.hash())) {
            return List.of();
        }
        var target =
                new LaterCredentials.Target(
                        own,
                        repository,
                        password,
                        it -> demandsIn(here.records()).retire(id(), it),
                        it -> here.revoked().revoked(id(), it));
        return credentials.repeatIn(target, order.takesCredentials().test(own.login()));
    }

    private LoginDemands demandsIn(AccountStore store) {
        return new LoginDemands(store.registry(), here.node().clock());
    }

    private void setPassword(PasswordHash hash) {
        if (here.records().directory().replace(own, own.with(hash))
                != AccountDirectory.Outcome.DONE) {
            throw Repetition.overtaken();
        }
        here.revoked().changed(id(), AccessChange.PASSWORD);
    }

    private List<Repetition> rights() {
        AccountOwner owner = here.owners().owner(id());
        return LaterRights.concern(owner.currentOutline())
                ? later.rights(own).map(it -> it.repeatIn(owner)).orElse(List.of())
                : List.of();
    }

    private List<Repetition> restrictions() {
        return later.read(own.login(), it -> LaterRestrictions.of(id(), demandsIn(it.accounts())))
                .repeatIn(id(), demandsIn(here.records()));
    }

    private Optional<Registry.Row> laterRow(String section, String name) {
        return later.read(own.login(), it -> it.accounts().registry().find(section, name));
    }

    /** Each use changes a login's row, so only its absence counts. */
    private List<Repetition> passing() {
        Registry registry = here.records().registry();
        var rows = new DeclaredRows(registry, new Catalogue(List.of(), List.of()));
        List<Repetition> all = new ArrayList<>();
        for (Map.Entry<String, Section> kind : PASSING) {
            for (Registry.Row row : rows.of(id(), kind.getValue()).toList()) {
                if (laterRow(row.section(), row.name())
                        .filter(it -> kind.getValue().isOfOneAccount() || it.equals(row))
                        .isEmpty()) {
                    all.add(
                            Repetition.revoking(
                                    kind.getKey() + " has ended", () -> registry.delete(row)));
                }
            }
        }
        return all;
    }

    private List<Repetition> senders() {
        List<Delegates.Delegate> gone = new ArrayList<>(delegatesIn(here.records()));
        if (!gone.isEmpty()) {
            List<Delegates.Delegate> kept =
                    later.read(own.login(), it -> delegatesIn(it.accounts()));
            gone.removeIf(given -> kept.stream().anyMatch(it -> it.id().equals(given.id())));
        }
        var delegates =
                new Delegates(here.records().registry(), here.records().directory(), here.names());
        return gone.stream()
                .map(it ->
                        Repetition.revoking(
                                it.name() + " may not send for the account",
                                () -> {
                                    var _ = delegates.remove(id(), it.name());
                                }))
                .toList();
    }

    private List<Delegates.Delegate> delegatesIn(AccountStore store) {
        return new Table<>(store.registry(), SenderSections.DELEGATES.of(id()), Delegates.Row.class)
                .findIfSound(id().toString())
                .map(Delegates.Row::delegates)
                .orElse(List.of());
    }

    /**
     * Leaving a group must not lift a negative right, and joining one may have been how the user
     * was kept out.
     */
    private List<Repetition> groups() {
        Groups groups = here.accounts().groups();
        Set<GroupName> present = groups.of(id());
        Set<GroupName> there = later.read(own.login(), it -> new Groups(it.accounts()).of(id()));
        var exclusions = new Exclusions(here.identifiers(), here.owners());
        List<Repetition> all = new ArrayList<>();
        boolean isExcluded =
                Stream.concat(present.stream(), there.stream())
                        .filter(it -> present.contains(it) != there.contains(it))
                        .anyMatch(it -> exclusions.restOn(it, id()));
        if (isExcluded && !present.contains(GroupName.UNKNOWN)) {
            all.add(
                    Repetition.revoking(
                            "joins the group "
                                    + GroupName.UNKNOWN.value()
                                    + ", which keeps negative rights",
                            () -> groups.keepOut(id(), own.login())));
        }
        for (GroupName group : groups.listedFor(id())) {
            if (!there.contains(group)) {
                all.add(
                        Repetition.revoking(
                                "leaves the group " + group.value(),
                                () -> here.accounts().setMember(group, own.login(), false)));
            }
        }
        return all;
    }

    private void disable() {
        here.accounts().setDisabled(own.login(), true);
    }

    /** The retention runs from now on. Without one, a deletion could not be undone. */
    private Repetition deletion(boolean lacksKey) {
        AccountDeletion deletion = here.accounts().deletion();
        String undoing =
                lacksKey
                        ? ", as in the later record" + WITHOUT_KEY
                        : "; 'culver account undelete' undoes that";
        return deletion.canBeUndone(own)
                ? Repetition.revoking(
                        "the account is deleted" + undoing, () -> deletion.delete(own.login()))
                : Repetition.revoking(
                        "the account was deleted; it is disabled instead, as its retention is too short to undo that"
                                + (lacksKey ? WITHOUT_KEY : ""),
                        this::disable);
    }

    /** A name that was given up may be another person's by now. */
    private List<Repetition> names(DirectoryEntry there) {
        List<Repetition> all = new ArrayList<>();
        for (LoginName alias : own.aliases()) {
            if (!there.names().contains(alias)) {
                all.add(
                        Repetition.revoking(
                                "the alias " + alias + " is removed",
                                () -> here.accounts().removeAlias(own.login(), alias)));
            }
        }
        if (!there.names().contains(own.login())) {
            all.add(
                    Repetition.revoking(
                            "the account is renamed to " + there.login(),
                            () -> rename(there.login())));
        }
        return all;
    }

    /** Another account may still have the name. Then the old one must not keep working. */
    private void rename(LoginName next) {
        try {
            here.accounts().rename(own.login(), next, false);
        } catch (MailException refusal) {
            refusal.rethrowUnless(MailError.ALREADY_EXISTS);
            disable();
            throw refusal.withText("another account has that name, so this one is disabled");
        }
    }
}
