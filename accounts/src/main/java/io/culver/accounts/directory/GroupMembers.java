package io.culver.accounts.directory;

import io.culver.accounts.limits.DomainLimits;
import io.culver.accounts.limits.GroupLimits;
import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.model.AccountId;
import io.culver.model.GroupName;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.runtime.Parallel;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds one address for each user of a group. */
record GroupMembers(AccountDirectory directory, Groups groups, NameForms forms) {

    /**
     * Sorted, by one read for each user. Fails with {@code LIMIT} rather than leave somebody out.
     *
     * @param address by which the mail has come
     */
    List<LoginName> addresses(GroupName group, LoginName address) {
        Map<AccountId, LoginName> users = groups.accounts(group, GroupLimits.MEMBERS + 1);
        if (users.size() > GroupLimits.MEMBERS) {
            throw new MailException(
                    MailError.LIMIT,
                    "The group has more than %s users".formatted(GroupLimits.MEMBERS));
        }
        Function<Map.Entry<AccountId, LoginName>, Optional<LoginName>> find =
                user ->
                        entry(group, user.getKey(), user.getValue())
                                .flatMap(it -> addressOf(it, address));
        return Parallel.map(DomainLimits.AT_ONCE, users.entrySet(), find).stream()
                .flatMap(Optional::stream)
                .sorted(Comparator.comparing(LoginName::value))
                .toList();
    }

    /** A deleted account stays in its groups until it is erased, and another may have its name. */
    private Optional<DirectoryEntry> entry(GroupName group, AccountId user, LoginName recorded) {
        Optional<DirectoryEntry> entry = find(recorded, user);
        if (entry.isEmpty()
                && directory.findDeletion(user).isEmpty()
                && groups.of(user).contains(group)) {
            throw new MailException(
                    MailError.LIMIT,
                    "A user of the group is being renamed; if that lasts, run 'culver account verify --all'");
        }
        return entry;
    }

    private Optional<DirectoryEntry> find(LoginName name, AccountId user) {
        return directory.findQuickly(name).filter(it -> it.account().equals(user));
    }

    /**
     * Prefers the domain of the group's address: the MTA may send that of a login name elsewhere.
     */
    private Optional<LoginName> addressOf(DirectoryEntry user, LoginName ofGroup) {
        String domain = "@" + ofGroup.value().substring(ofGroup.value().lastIndexOf('@') + 1);
        Stream<LoginName> aliases =
                user.aliases().stream().sorted(Comparator.comparing(LoginName::value));
        return Stream.concat(Stream.of(user.login()), aliases)
                .flatMap(it -> forms.of(it).stream())
                .filter(it -> it.value().indexOf('@') > 0)
                .sorted(Comparator.comparing(it -> !it.value().endsWith(domain)))
                // Another account may have another form of the name.
                .filter(it -> user.names().contains(it) || find(it, user.account()).isPresent())
                .findFirst();
    }
}
