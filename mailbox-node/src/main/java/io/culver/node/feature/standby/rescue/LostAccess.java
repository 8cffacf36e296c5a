package io.culver.node.feature.standby.rescue;

import io.culver.accounts.store.AccountStore;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.model.Octets;
import io.culver.node.admin.sender.Delegates;
import io.culver.node.feature.standby.store.AccessRows;
import io.culver.node.feature.standby.store.SiteRecords;
import io.culver.node.frame.access.LoginDemands;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The changes of the lost time to who may send for an account, and to the demands on its logins.
 */
record LostAccess(
        Rescue rescue, DirectoryEntry owner, Optional<Octets> own, Optional<Octets> there) {
    List<LostChange> senders() {
        AccountStore accounts = rescue.node().core().accounts();
        var delegates =
                new Delegates(accounts.registry(), accounts.directory(), rescue.here().names());
        Set<String> changedHere = rescue.changedHere(owner.account());
        List<LostChange> changes = new ArrayList<>();
        for (Delegates.Delegate it : AccessRows.sendersBeyond(own, there)) {
            if (!changedHere.contains(AccessRows.sender(it))) {
                changes.add(
                        LostChange.command("mailbox sender --remove", owner.login(), it.name())
                                .repeatedBy(() -> delegates.remove(owner.account(), it.name())));
            }
        }
        for (Delegates.Delegate it : AccessRows.sendersBeyond(there, own)) {
            if (!changedHere.contains(AccessRows.sender(it))) {
                // By the name that the user has here: another account may have the given one.
                it.id()
                        .map(SiteRecords::id)
                        .flatMap(rescue.here()::entry)
                        .map(user ->
                                LostChange.command("mailbox sender", owner.login(), user.login()))
                        .ifPresent(changes::add);
            }
        }
        return changes;
    }

    List<LostChange> demands() {
        var demands =
                new LoginDemands(
                        rescue.node().core().accounts().registry(),
                        rescue.node().core().node().clock());
        Set<String> changedHere = rescue.prevailingHere(owner.account());
        List<LostChange> changes = new ArrayList<>();
        if (!changedHere.contains(AccessRows.PASSWORD_DEMAND)) {
            demand(
                            "password",
                            LoginDemands.Demands::password,
                            () -> demands.demandPassword(owner.account(), true))
                    .ifPresent(changes::add);
        }
        if (!changedHere.contains(AccessRows.SIGN_ON_DEMAND)) {
            demand(
                            "sign-on",
                            LoginDemands.Demands::signOn,
                            () -> demands.demandSignOn(owner.account(), true))
                    .ifPresent(changes::add);
        }
        return changes;
    }

    private Optional<LostChange> demand(
            String word, Function<LoginDemands.Demands, Optional<Instant>> time, Runnable repeat) {
        Optional<Instant> made = time.apply(AccessRows.demands(own));
        Optional<Instant> wanted = time.apply(AccessRows.demands(there));
        String command = "account demand " + word;
        if (wanted.isEmpty()) {
            return made.map(_ -> LostChange.command(command, owner.login(), "off"));
        }
        return wanted.filter(it -> it.isAfter(made.orElse(Instant.MIN)))
                .map(_ -> LostChange.command(command, owner.login(), "on").repeatedBy(repeat));
    }
}
