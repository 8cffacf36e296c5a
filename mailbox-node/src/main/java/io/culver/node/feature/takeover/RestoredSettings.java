package io.culver.node.feature.takeover;

import io.culver.accounts.hosting.GroupAddresses;
import io.culver.accounts.hosting.SuspendedDomains;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.DirectorySlice;
import io.culver.mailbox.contents.StoredGlobalScripts;
import io.culver.model.AccountId;
import io.culver.model.GroupName;
import io.culver.model.LoginName;
import io.culver.model.sieve.GlobalScripts;
import io.culver.node.feature.hold.store.Hold;
import io.culver.node.feature.hold.store.HoldStore;
import io.culver.node.feature.hold.store.Matter;
import io.culver.node.feature.takeover.later.LaterRights;
import io.culver.node.feature.webhook.domain.EventReceiver;
import io.culver.node.feature.webhook.feed.Receivers;
import io.culver.node.frame.access.Administrator;
import io.culver.node.frame.access.LaterAdministrators;
import io.culver.node.frame.api.Repetition;
import io.culver.node.frame.api.TakeOver;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Compares what belongs to no account with a later record: legal holds, administrators, webhooks,
 * domains and scripts for all users.
 */
record RestoredSettings(
        RestoredParts here, LaterStore later, TakeOver.Order order, Findings findings) {

    /**
     * Neither the log nor other callers may learn which accounts are held.
     *
     * @param isOfficer whether the result names them
     */
    void holds(boolean isOfficer) {
        var own =
                new HoldStore(here.records().registry(), here.store().marks(), here.node().clock());
        findings.repeat(
                "legal holds",
                () -> {
                    for (AccountId account : read("legal holds", RestoredSettings::heldIn)) {
                        findings.repeat("legal holds", () -> regain(own, account, isOfficer));
                    }
                    for (Matter matter :
                            own.matters().stream().filter(_ -> !order.isPreview()).toList()) {
                        own.actions(matter)
                                .addMissing(read("legal holds", it -> it.actions(matter).all()));
                    }
                    return List.of();
                });
    }

    private <T> T read(String what, Function<HoldStore, T> read) {
        return later.read(
                what,
                it ->
                        read.apply(
                                new HoldStore(
                                        it.accounts().registry(),
                                        it.store().marks(),
                                        here.node().clock())));
    }

    /** The matters also list the accounts whose rows are damaged. */
    private static Set<AccountId> heldIn(HoldStore store) {
        Set<AccountId> all = new LinkedHashSet<>();
        if (store.marks().hasHolds()) {
            DirectorySlice.ALL.forEach(it -> all.addAll(store.in(it).keySet()));
            store.matters().stream().forEach(it -> all.addAll(store.accounts(it)));
        }
        return all;
    }

    private List<Repetition> regain(HoldStore own, AccountId account, boolean isOfficer) {
        List<Hold> present = own.soundHoldsOf(account);
        List<Hold> lost =
                read("a legal hold", it -> it.holdsOf(account)).stream()
                        .filter(it -> isLost(it, present))
                        .toList();
        boolean exists = here.store().accountLog().head(account).isPresent();
        if (exists && !lost.isEmpty() && !order.isPreview()) {
            Optional<LoginName> login =
                    here.records()
                            .directory()
                            .find(lost.getFirst().login())
                            .filter(it -> it.account().equals(account))
                            .map(DirectoryEntry::login);
            own.regain(account, login, lost);
        }
        for (Hold hold : isOfficer ? lost : List.<Hold>of()) {
            findings.show(
                    "%s: %s %s"
                            .formatted(
                                    hold.login(),
                                    exists
                                            ? "the account is under legal hold for"
                                            : "the backup lacks this account, which is held for",
                                    hold.name()));
        }
        return List.of();
    }

    /** Also if its release was cancelled since. */
    private static boolean isLost(Hold hold, List<Hold> present) {
        return present.stream()
                .noneMatch(it ->
                        it.matter().equals(hold.matter())
                                && (it.released().isEmpty() || hold.released().isPresent()));
    }

    void administrators() {
        for (Administrator own : here.administrators().all()) {
            findings.repeat("administrator " + own.name(), () -> administrator(own));
        }
    }

    private List<Repetition> administrator(Administrator own) {
        Optional<Administrator> there =
                later.read(
                        "an administrator",
                        it -> LaterAdministrators.find(it.accounts().registry(), own));
        return here.administrators().against(own, there, order.takesCredentials().test(own.name()));
    }

    void others() {
        findings.repeat("webhooks", this::receivers);
        findings.repeat("domains", this::suspensions);
        findings.repeat("groups", this::groupAddresses);
        findings.repeat("scripts for all users", this::scripts);
    }

    private List<Repetition> receivers() {
        Receivers receivers = here.events().receivers();
        return here.events().allReceivers().stream()
                .filter(own ->
                        !later.read(
                                "webhooks", it -> receivers.isIn(it.accounts().registry(), own)))
                .map(it ->
                        Repetition.revoking(
                                "the receiver " + it.name() + " is removed", () -> remove(it)))
                .toList();
    }

    private void remove(EventReceiver receiver) {
        var _ = here.events().receivers().remove(receiver.name());
    }

    private List<Repetition> suspensions() {
        SuspendedDomains own = here.domains().suspended();
        return later
                .read("suspensions", it -> SuspendedDomains.storedIn(it.accounts().registry()))
                .stream()
                .filter(it -> !own.contains(it))
                .map(it -> Repetition.revoking(it + " is suspended", () -> own.suspend(it)))
                .toList();
    }

    private List<Repetition> groupAddresses() {
        GroupAddresses own = here.domains().addresses();
        List<Repetition> all = new ArrayList<>();
        for (GroupName group : here.accounts().groups().everyName().toList()) {
            for (LoginName address : own.of(group)) {
                if (!later.read(
                        "addresses of groups",
                        it -> own.inOther(it.accounts().registry()).has(group, address))) {
                    all.add(
                            Repetition.revoking(
                                    group.value() + " loses the address " + address,
                                    () -> own.remove(group, address)));
                }
            }
        }
        return all;
    }

    private List<Repetition> scripts() {
        GlobalScripts own = here.scripts().current();
        GlobalScripts there =
                later.read(
                        "scripts for all users",
                        it ->
                                StoredGlobalScripts.decode(
                                        it.store().indexManifests().find(StoredGlobalScripts.ROW)));
        return Stream.of(GlobalScripts.Place.values())
                .filter(it -> LaterRights.maySend(own.at(it)) && !own.at(it).equals(there.at(it)))
                .map(it ->
                        Repetition.revoking(
                                "the script "
                                        + it
                                        + " sends mail and was changed, so it is deleted",
                                () -> here.scripts().put(it, "")))
                .toList();
    }
}
