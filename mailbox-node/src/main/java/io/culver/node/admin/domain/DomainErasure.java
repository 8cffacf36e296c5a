package io.culver.node.admin.domain;

import io.culver.accounts.directory.Accounts;
import io.culver.accounts.hosting.GroupAddresses;
import io.culver.accounts.hosting.HostedDomains;
import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.Deletion;
import io.culver.accounts.store.DeletionIndex;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.model.AccountId;
import io.culver.model.DomainName;
import io.culver.model.GroupName;
import io.culver.model.LoginName;
import io.culver.node.admin.group.GroupErasure;
import io.culver.node.frame.access.Dismissals;
import io.culver.node.frame.api.ListIndex;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Erases what names a domain that has no accounts any more, so that its next holder inherits
 * nothing.
 */
public record DomainErasure(
        HostedDomains domains,
        Accounts accounts,
        GroupAddresses addresses,
        Dismissals dismissals,
        AliasErasure aliases,
        GroupErasure groups,
        ListIndex groupIndex,
        DeletionIndex deletionIndex) {
    /** Of each list in a result, and of the index's page that is read. */
    private static final int NAMES = 100;

    /**
     * The outcome.
     *
     * @param dismissed the administrators and the support who have lost the domain
     * @param groups always empty, as no group stays
     * @param deletedAccounts up to 100 that can still be undeleted
     * @param catchAll always absent, as no alias stays
     * @param aliases how many the accounts of other domains have lost
     * @param groupsHadUsers if so, these are now in the group {@code (unknown)}
     */
    public record Erased(
            List<LoginName> dismissed,
            List<GroupName> groups,
            List<LoginName> deletedAccounts,
            Optional<LoginName> catchAll,
            int aliases,
            boolean groupsHadUsers) {}

    /** Changes nothing while the domain has accounts. Can be repeated. */
    Optional<Erased> run(DomainName domain) {
        if (hasAccounts(domain)) {
            return Optional.empty();
        }
        accounts.deletion().ended().add(domain);
        addresses.removeAll(domain);

        return Optional.of(
                new Erased(
                        dismissals.takeAway(domain),
                        List.of(),
                        setAside(domain),
                        Optional.empty(),
                        aliases.run(domain),
                        eraseGroups(domain)));
    }

    private boolean isIn(DomainName domain, DirectoryEntry entry) {
        return domains.domainOf(entry.login()).equals(Optional.of(domain));
    }

    private boolean hasAccounts(DomainName domain) {
        // The index exists only once some domain was added.
        boolean isIndexed = domains.index().isComplete();
        Optional<LoginName> after = Optional.empty();
        do {
            AccountDirectory.Page page =
                    isIndexed
                            ? domains.index().page(domain, after, NAMES)
                            : domains.directory().page(after, NAMES);
            if (page.entries().stream().anyMatch(it -> isIn(domain, it.entry()))) {
                return true;
            }
            after = page.next();
        } while (after.isPresent());
        return false;
    }

    /** Returns whether some group still had users. */
    private boolean eraseGroups(DomainName domain) {
        boolean hadUsers = false;
        for (GroupName group : groupsOf(domain)) {
            hadUsers |= groups.run(group);
        }
        return hadUsers;
    }

    private List<GroupName> groupsOf(DomainName domain) {
        Optional<DomainName> wanted = Optional.of(domain);
        return groupIndex.isComplete()
                ? accounts.groups().indexOf(wanted).after("").map(GroupName::new).toList()
                : accounts.groups()
                        .everyName()
                        .filter(it -> DomainName.of(it.identifier()).equals(wanted))
                        .toList();
    }

    /** Hides the deleted accounts from the next holder, and returns some. */
    private List<LoginName> setAside(DomainName domain) {
        List<LoginName> found = new ArrayList<>();
        Consumer<Deletion> visitor =
                it -> {
                    if (isIn(domain, it.entry()) && accounts.deletion().isRestorable(it)) {
                        accounts.deletion().former().add(it.entry().account());
                        found.add(it.entry().login());
                    }
                };
        if (deletionIndex.isComplete()) {
            indexed(domain).forEach(it -> domains.directory().findDeletion(it).ifPresent(visitor));

        } else {
            domains.directory().forEachDeletion(visitor);
        }
        return found.stream().limit(NAMES).toList();
    }

    private Stream<AccountId> indexed(DomainName domain) {
        boolean isDefault =
                domains.domainOf(new LoginName("postmaster")).equals(Optional.of(domain));
        return Stream.concat(
                deletionIndex.accountsIn(Optional.of(domain)),
                isDefault ? deletionIndex.accountsIn(Optional.empty()) : Stream.empty());
    }
}
