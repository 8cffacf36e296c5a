package io.culver.node.feature.hold;

import io.culver.accounts.directory.Accounts;
import io.culver.accounts.directory.NameForms;
import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.Deletion;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.feature.hold.NameChoice.Candidate;
import io.culver.node.feature.hold.store.Hold;
import io.culver.node.feature.hold.store.HoldStore;
import io.culver.node.feature.hold.store.MatterName;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Finds by name the accounts that a matter may put under legal hold, including deleted ones. The
 * matter of a domain finds only accounts of that domain.
 */
record NamedAccounts(
        AccountDirectory directory, NameForms forms, Accounts accounts, VisibleMatters matters) {
    /**
     * Fails as {@link NameChoice#choose}.
     *
     * @param ids choose among the accounts that have had the same name
     */
    Map<AccountId, LoginName> find(MatterName matter, List<LoginName> names, List<String> ids) {
        // In this order, an account that is being deleted meanwhile is found at least once.
        Map<LoginName, DirectoryEntry> living = findLiving(matter, names);
        List<Deletion> deleted = findDeleted(matter, names);
        Function<LoginName, List<Candidate>> candidates =
                name -> candidates(matter, name, Optional.ofNullable(living.get(name)), deleted);
        names.forEach(it -> requireIdIfGivenUp(it, candidates.apply(it), ids));
        String unknown =
                "no account" + matter.domain().map(it -> " of " + it).orElse("") + " has the name";
        return NameChoice.choose(names, ids, candidates, unknown);
    }

    private Map<LoginName, DirectoryEntry> findLiving(MatterName matter, List<LoginName> names) {
        Map<LoginName, DirectoryEntry> living = new HashMap<>();
        for (LoginName name : names) {
            directory
                    .find(name)
                    .filter(it -> isInDomainOf(matter, it))
                    .ifPresent(it -> living.put(name, it));
        }
        return living;
    }

    private List<Deletion> findDeleted(MatterName matter, List<LoginName> names) {
        Set<LoginName> spellings = new HashSet<>();
        names.forEach(it -> spellings.addAll(forms.of(it)));
        return directory.findDeletions(spellings).stream()
                .filter(it -> isVisible(matter, it) && !isOfFormerCustomer(matter, it))
                .toList();
    }

    /**
     * Requires an id if another account once had the name. Otherwise a customer could evade a hold
     * by renaming the account, and giving its name to an empty one.
     */
    private void requireIdIfGivenUp(LoginName name, List<Candidate> known, List<String> ids) {
        boolean isChosen = known.stream().anyMatch(it -> ids.contains(it.id().toString()));
        if (!known.isEmpty() && !isChosen && accounts.wasGivenUp(forms.of(name))) {
            throw new MailException(
                    MailError.INVALID,
                    "an account has given up the name %s, and the audit shows its present one. For another account, add %s; nothing was changed"
                            .formatted(name, NameChoice.options(known)));
        }
    }

    private List<Candidate> candidates(
            MatterName matter,
            LoginName name,
            Optional<DirectoryEntry> living,
            List<Deletion> deleted) {
        Map<AccountId, Candidate> found = new LinkedHashMap<>();
        living.ifPresent(
                it -> found.put(it.account(), new Candidate(it.account(), it.login(), "in use")));
        List<LoginName> spellings = forms.of(name);
        for (Deletion it : deleted) {
            DirectoryEntry entry = it.entry();
            if (!Collections.disjoint(spellings, entry.names())) {
                String remark =
                        accounts.deletion().isRestorable(it)
                                ? "deleted " + it.time().truncatedTo(ChronoUnit.SECONDS)
                                : "deleted for good" + firstHold(matter, entry.account());
                found.putIfAbsent(
                        entry.account(), new Candidate(entry.account(), entry.login(), remark));
            }
        }
        return List.copyOf(found.values());
    }

    /** An erased account has no time of deletion, so its first hold distinguishes it. */
    private String firstHold(MatterName matter, AccountId account) {
        return matters.holdsKnownIn(matter, account).stream()
                .min(Comparator.comparing(Hold::placed))
                .map(it ->
                        ", held by %s since %s"
                                .formatted(it.name(), it.placed().truncatedTo(ChronoUnit.SECONDS)))
                .orElse("");
    }

    private boolean isInDomainOf(MatterName matter, DirectoryEntry entry) {
        return matter.domain().isEmpty() || matter.domain().equals(forms.domainOf(entry.login()));
    }

    /** Whether the account was deleted with an earlier domain of the same name. */
    private boolean isOfFormerCustomer(MatterName matter, Deletion deletion) {
        return matter.domain().isPresent()
                && accounts.deletion().former().contains(deletion.entry().account());
    }

    /**
     * Hides erased accounts from a domain, unless one of its own matters holds them. Only a hold
     * keeps an erased account, so showing it would reveal somebody else's hold.
     */
    private boolean isVisible(MatterName matter, Deletion deletion) {
        if (!isInDomainOf(matter, deletion.entry())) {
            return false;
        }
        if (matter.domain().isEmpty() || accounts.deletion().isRestorable(deletion)) {
            return true;
        }
        HoldStore store = matters.store();
        String id = deletion.entry().account().toString();
        return store.matters().in(matter.domain().get()).stream()
                .anyMatch(it -> store.members(it).findIfSound(id).isPresent());
    }
}
