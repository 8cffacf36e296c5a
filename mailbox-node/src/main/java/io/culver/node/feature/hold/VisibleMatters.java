package io.culver.node.feature.hold;

import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.Deletion;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.mailbox.store.AccountLog;
import io.culver.model.AccountId;
import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.feature.hold.store.Hold;
import io.culver.node.feature.hold.store.HoldStore;
import io.culver.node.feature.hold.store.Matter;
import io.culver.node.feature.hold.store.MatterName;
import io.culver.node.feature.hold.store.Matters;
import io.culver.node.frame.access.Access;
import io.culver.node.frame.api.Caller;
import io.culver.node.frame.api.PresentNames;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds matters and their accounts for an officer. One who has only some domains sees only those
 * domains' own matters.
 */
public record VisibleMatters(HoldStore store, AccountDirectory directory, AccountLog logs) {
    /** The officer of one domain may leave it out of a name. */
    static MatterName qualified(MatterName name, Caller caller) {
        name.domain().ifPresent(it -> Access.requireDomain(caller, it));
        if (name.domain().isPresent() || caller.hasAllDomains()) {
            return name;
        }
        if (caller.domains().size() != 1) {
            throw new MailException(
                    MailError.INVALID,
                    "you have several domains: name the matter as " + name + "@DOMAIN");
        }
        return name.in(caller.domains().iterator().next());
    }

    /** Fails with {@code NO_SUCH_ACCOUNT}. */
    public Matter require(MatterName name, Caller caller) {
        return store.matters()
                .find(qualified(name, caller))
                .orElseThrow(() ->
                        new MailException(
                                MailError.NO_SUCH_ACCOUNT, "no matter has the name " + name));
    }

    List<Matter> after(String position, int limit, Caller caller) {
        if (caller.hasAllDomains()) {
            return store.matters().after(position, limit);
        }
        return caller.domains().stream()
                .sorted(Comparator.comparing(it -> it + "/"))
                .flatMap(it -> store.matters().in(it).stream())
                .filter(it -> Matters.position(it.name()).compareTo(position) > 0)
                .limit(limit)
                .toList();
    }

    /** The holds of an account that a matter's officers may know of. */
    List<Hold> holdsKnownIn(MatterName matter, AccountId account) {
        return store.soundHoldsOf(account).stream()
                .filter(it -> matter.domain().isEmpty() || domainOf(it).equals(matter.domain()))
                .toList();
    }

    private Optional<DomainName> domainOf(Hold hold) {
        return store.matters().of(hold).flatMap(it -> it.name().domain());
    }

    /** Sorted by id, with the names that were last known. */
    List<Custodian> asListed(Matter matter) {
        return store.accounts(matter).stream().flatMap(it -> listed(matter, it).stream()).toList();
    }

    private Optional<Custodian> listed(Matter matter, AccountId id) {
        Optional<LoginName> known =
                store.members(matter).findIfSound(id.toString()).map(HoldStore.Member::login);
        try {
            return store.find(id, matter)
                    .map(it -> it.seenAt(store.clock().instant()))
                    .map(it -> new Custodian(id, known.orElse(it.login()), Optional.of(it)));
        } catch (MailException failure) {
            failure.rethrowUnless(MailError.CORRUPTION);
            return Optional.of(
                    new Custodian(
                            id, known.orElse(new LoginName(id.toString())), Optional.empty()));
        }
    }

    /** Sorted by id. Scans the directory once if the renaming of an account was not recorded. */
    public List<Custodian> accounts(Matter matter) {
        List<Custodian> listed = asListed(matter);
        Map<AccountId, LoginName> names = new HashMap<>();
        Map<AccountId, LoginName> living = new HashMap<>();
        for (Custodian it : listed) {
            Optional<Deletion> deletion = directory.findDeletion(it.id());
            names.put(it.id(), deletion.map(found -> found.entry().login()).orElse(it.login()));
            if (deletion.isEmpty() && logs.head(it.id()).isPresent()) {
                living.put(it.id(), it.login());
            }
        }
        // The name that is found may be an alias by now.
        PresentNames.of(living, directory)
                .forEach((id, name) ->
                        names.put(
                                id, directory.find(name).map(DirectoryEntry::login).orElse(name)));
        return listed.stream()
                .map(it ->
                        new Custodian(it.id(), names.getOrDefault(it.id(), it.login()), it.hold()))
                .toList();
    }
}
