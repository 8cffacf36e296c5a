package io.culver.node.feature.standby.rescue;

import io.culver.accounts.directory.AccessChange;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.mailbox.store.ExpiryPeriod;
import io.culver.mailbox.store.ExpirySetting;
import io.culver.mailbox.store.RetentionSetting;
import io.culver.model.AccountId;
import io.culver.model.GroupName;
import io.culver.model.LoginName;
import io.culver.node.feature.standby.link.Primary;
import io.culver.node.feature.standby.link.Survey;
import io.culver.node.feature.standby.store.LaterChanges;
import io.culver.node.frame.record.AccountRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The changes of the lost time to an account's names, groups, credentials and periods. A later
 * change of the same part here prevails.
 */
final class LostRecord {
    /** A difference between the sites, and the parts of which any would explain it. */
    record Difference(LostChange change, List<String> parts) {
        static Difference of(LostKind kind, LostChange change, String... parts) {
            return new Difference(change.about(kind), List.of(parts));
        }
    }

    private final Rescue rescue;
    private final AccountRecord own;
    private final AccountId account;
    private final LoginName login;
    private final List<Difference> all = new ArrayList<>();

    LostRecord(Rescue rescue, AccountRecord own) {
        this.rescue = rescue;
        this.own = own;
        account = own.entry().account();
        login = own.entry().login();
    }

    List<LostChange> against(Survey.Found found) {
        Optional<AccountRecord> there = found.record().filter(it -> it.deleted().isEmpty());
        if (found.account().orElseThrow().standing() == Primary.Standing.ARRIVING) {
            return List.of();
        }
        if (own.deleted().isPresent()) {
            boolean isUndeleted =
                    there.isPresent()
                            && !rescue.here().later().wasDeletedSince(rescue.term(), account);
            return isUndeleted
                    ? List.of(
                            LostChange.command("account undelete", login)
                                    .about(LostKind.UNDELETION)
                                    .last())
                    : List.of();
        }
        if (there.isEmpty()) {
            deleted(found.record().isEmpty());
        } else {
            all.addAll(new LostCredentials(rescue, own, there.get()).all());
            disabled(there.get().entry().isDisabled(), LaterChanges.DISABLED);
            groups(found.groups());
            periods(there.get());
            names(there.get().entry());
        }
        Set<String> changedHere = all.isEmpty() ? Set.of() : rescue.prevailingHere(account);
        return all.stream()
                .filter(it -> Collections.disjoint(it.parts, changedHere))
                .map(Difference::change)
                .toList();
    }

    private void add(LostKind kind, LostChange change, String... parts) {
        all.add(Difference.of(kind, change, parts));
    }

    /** The user is locked out at once. Their mail is left to the operator. */
    private void deleted(boolean isForGood) {
        disabled(true, LaterChanges.DISABLED, LaterChanges.ADDED);
        LostChange deletion =
                isForGood
                        ? LostChange.command("account delete --now", login)
                                .doubted("it cannot be undone")
                        : LostChange.command("account delete", login);
        add(LostKind.DELETION, deletion.last(), LaterChanges.ADDED);
    }

    private void disabled(boolean isDisabled, String... parts) {
        if (isDisabled != own.entry().isDisabled()) {
            add(
                    LostKind.DISABLING,
                    isDisabled
                            ? LostChange.command("account disable", login).repeatedBy(this::disable)
                            : LostChange.command("account enable", login),
                    parts);
        }
    }

    private void disable() {
        LostCredentials.replace(
                rescue, account, it -> it.withDisabled(true), AccessChange.DISABLED);
    }

    private void groups(Optional<Set<GroupName>> listed) {
        Set<GroupName> here = rescue.groups().recorded(account);
        Set<GroupName> there =
                listed.orElseGet(() ->
                        rescue.groupsThere(Set.of(account), here).getOrDefault(account, Set.of()));
        var removal = new GroupRemoval(rescue, account, login);
        removal.remainder(here).ifPresent(it -> add(LostKind.GROUPS, it));
        for (GroupName group : onlyIn(here, there)) {
            add(
                    LostKind.GROUPS,
                    LostChange.command("group remove", group.value(), login)
                            .repeatedBy(() -> removal.remove(group)),
                    LaterChanges.group(group));
        }
        for (GroupName group : onlyIn(there, here)) {
            add(
                    LostKind.GROUPS,
                    LostChange.command("group add", group.value(), login),
                    LaterChanges.group(group));
        }
    }

    private static List<GroupName> onlyIn(Set<GroupName> one, Set<GroupName> other) {
        return one.stream()
                .filter(it ->
                        !it.equals(GroupName.UNKNOWN)
                                && Collections.disjoint(it.spellings(), other))
                .sorted(Comparator.comparing(GroupName::value))
                .toList();
    }

    private void periods(AccountRecord there) {
        Optional<Duration> retention = there.retention().flatMap(RetentionSetting::period);
        if (!retention.equals(own.retention().flatMap(RetentionSetting::period))) {
            add(
                    LostKind.RETENTION,
                    LostChange.command(
                            "account retention",
                            login,
                            retention.map(LostRecord::text).orElse("default")),
                    LaterChanges.RETENTION);
        }
        ExpirySetting expiry = there.expiry();
        if (!expiry.equals(own.expiry())) {
            List<String> options =
                    List.of(
                            "--trash="
                                    + expiry.trash().map(ExpiryPeriod::toString).orElse("default"),
                            "--junk="
                                    + expiry.junk().map(ExpiryPeriod::toString).orElse("default"));
            add(
                    LostKind.EXPIRY,
                    LostChange.withOptions("account expiry", options, login),
                    LaterChanges.EXPIRY);
        }
    }

    private static String text(Duration period) {
        long hours = Math.ceilDiv(period.toSeconds(), 3_600);
        return hours % 24 == 0 ? hours / 24 + "d" : hours + "h";
    }

    private void names(DirectoryEntry there) {
        for (LoginName alias : aliasesOnlyOf(own.entry(), there)) {
            add(
                    LostKind.NAMES,
                    LostChange.command("account alias --remove", login, alias),
                    LaterChanges.name(alias));
        }
        for (LoginName alias : aliasesOnlyOf(there, own.entry())) {
            add(LostKind.NAMES, taking(alias, "account alias"), LaterChanges.name(alias));
        }
        if (!there.login().equals(login)) {
            String command =
                    there.aliases().contains(login) ? "account rename --keep" : "account rename";
            add(LostKind.NAMES, taking(there.login(), command), LaterChanges.LOGIN);
        }
    }

    /** No other line sets a name free that its account has got here. */
    private LostChange taking(LoginName name, String command) {
        LostChange change = LostChange.command(command, login, name).last();
        List<String> naming =
                List.of(LaterChanges.ADDED, LaterChanges.LOGIN, LaterChanges.name(name));
        boolean isTaken =
                rescue.node()
                        .core()
                        .accounts()
                        .directory()
                        .find(name)
                        .map(DirectoryEntry::account)
                        .filter(it ->
                                !it.equals(account)
                                        && !Collections.disjoint(naming, rescue.changedHere(it)))
                        .isPresent();
        return isTaken ? change.doubted("another account has this name here") : change;
    }

    private static List<LoginName> aliasesOnlyOf(DirectoryEntry one, DirectoryEntry other) {
        return one.aliases().stream()
                .filter(it -> !other.names().contains(it))
                .sorted(Comparator.comparing(LoginName::value))
                .toList();
    }
}
