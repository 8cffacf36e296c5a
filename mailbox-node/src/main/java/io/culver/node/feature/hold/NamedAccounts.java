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
import java.util.ArrayList;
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
 * Finds the accounts that a matter may keep, also deleted ones. A domain's matter keeps only the
 * domain's.
 */
record NamedAccounts(
        AccountDirectory directory, NameForms forms, Accounts accounts, VisibleMatters matters) {
    /** Fails as {@link NameChoice#choose}. */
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
        List<Deletion> deleted = new ArrayList<>(directory.findDeletions(wanted));
        deleted.removeIf(it -> !isKnown(matter, it));
        deleted.removeIf(it ->
                matter.domain().isPresent()
                        && accounts.deletion().former().contains(it.entry().account()));
        String unknown =
                "no account" + matter.domain().map(it -> " of " + it).orElse("") + " has the name";
        Function<LoginName, List<Candidate>> known =
                name -> candidates(matter, name, Optional.ofNullable(living.get(name)), deleted);
        names.forEach(it -> requireNoFormerHolder(it, known.apply(it), ids));
        return NameChoice.choose(names, ids, known, unknown);
    }

    /**
     * A customer could rename the account that an order means, and give its name to an empty one.
     */
    private void requireNoFormerHolder(LoginName name, List<Candidate> known, List<String> ids) {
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
        List<LoginName> spelled = forms.of(name);
        for (Deletion it : deleted) {
            DirectoryEntry entry = it.entry();
            if (!Collections.disjoint(spelled, entry.names())) {
                String remark =
                        accounts.deletion().isRestorable(it)
                                ? "deleted " + it.time().truncatedTo(ChronoUnit.SECONDS)
                                : "deleted for good" + keptBy(matter, entry.account());
                found.putIfAbsent(
                        entry.account(), new Candidate(entry.account(), entry.login(), remark));
            }
        }
        return List.copyOf(found.values());
    }

    /** An erased account has no time of deletion, so its first hold tells it from others. */
    private String keptBy(MatterName matter, AccountId account) {
        return matters.holdsKnownIn(matter, account).stream()
                .min(Comparator.comparing(Hold::placed))
                .map(it ->
                        ", held by %s since %s"
                                .formatted(it.name(), it.placed().truncatedTo(ChronoUnit.SECONDS)))
                .orElse("");
    }

    private boolean isIn(MatterName matter, DirectoryEntry entry) {
        return matter.domain().isEmpty() || matter.domain().equals(forms.domainOf(entry.login()));
    }

    /** That an erased account is still there would tell a domain of somebody else's hold. */
    private boolean isKnown(MatterName matter, Deletion deletion) {
        if (!isIn(matter, deletion.entry())) {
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
