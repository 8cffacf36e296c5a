package io.culver.node.hold;

import io.culver.accounts.directory.AccountDeletion;
import io.culver.accounts.directory.NameForms;
import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.Deletion;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.node.hold.NameChoice.Candidate;
import io.culver.node.hold.store.HoldStore;
import io.culver.node.hold.store.MatterName;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the accounts that a matter may keep, also deleted ones. A domain's matter keeps only the
 * domain's.
 */
record NamedAccounts(
        AccountDirectory directory,
        NameForms forms,
        AccountDeletion deletions,
        VisibleMatters matters) {
    /** Scans the records of deletions once. Fails as {@link NameChoice#choose}. */
    Map<AccountId, LoginName> find(MatterName matter, List<LoginName> names, List<String> ids) {
        // The living go first, so that an account which is being deleted is found at least once.
        Map<LoginName, DirectoryEntry> living = new HashMap<>();
        Set<LoginName> wanted = new HashSet<>();
        for (LoginName name : names) {
            directory
                    .find(name)
                    .filter(it -> isIn(matter, it))
                    .ifPresent(it -> living.put(name, it));
            wanted.addAll(forms.of(name));
        }
        List<Deletion> deleted = new ArrayList<>();
        directory.forEachDeletion(it -> {
            if (!Collections.disjoint(wanted, it.entry().names())) {
                deleted.add(it);
            }
        });
        deleted.removeIf(it -> !isKnown(matter, it));
        String unknown =
                "no account" + matter.domain().map(it -> " of " + it).orElse("") + " has the name";
        return NameChoice.choose(
                names,
                ids,
                name -> candidates(name, Optional.ofNullable(living.get(name)), deleted),
                unknown);
    }

    private List<Candidate> candidates(
            LoginName name, Optional<DirectoryEntry> living, List<Deletion> deleted) {
        Map<AccountId, Candidate> found = new LinkedHashMap<>();
        living.ifPresent(
                it -> found.put(it.account(), new Candidate(it.account(), it.login(), "in use")));
        List<LoginName> spelled = forms.of(name);
        for (Deletion it : deleted) {
            DirectoryEntry entry = it.entry();
            if (!Collections.disjoint(spelled, entry.names())) {
                String remark =
                        deletions.isRestorable(it)
                                ? "deleted " + it.time().truncatedTo(ChronoUnit.SECONDS)
                                : "deleted for good";
                found.putIfAbsent(
                        entry.account(), new Candidate(entry.account(), entry.login(), remark));
            }
        }
        return List.copyOf(found.values());
    }

    private boolean isIn(MatterName matter, DirectoryEntry entry) {
        return matter.domain().isEmpty() || matter.domain().equals(forms.domainOf(entry.login()));
    }

    /** That an erased account is still there would tell a domain of somebody else's hold. */
    private boolean isKnown(MatterName matter, Deletion deletion) {
        if (!isIn(matter, deletion.entry())) {
            return false;
        }
        if (matter.domain().isEmpty() || deletions.isRestorable(deletion)) {
            return true;
        }
        HoldStore store = matters.store();
        String id = deletion.entry().account().toString();
        return store.matters().in(matter.domain().get()).stream()
                .anyMatch(it -> store.members(it).findIfSound(id).isPresent());
    }
}
