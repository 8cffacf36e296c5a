package io.culver.node.feature.hold;

import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.Registry;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.node.feature.hold.store.Hold;
import io.culver.node.feature.hold.store.HoldStore;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * An account that a matter keeps.
 *
 * @param login its present name, or its last one
 * @param hold absent if the account's row is damaged, which keeps it, too
 */
public record Custodian(AccountId id, LoginName login, Optional<Hold> hold) {
    /** The earliest time that the hold keeps. If that is unknown, all that is stored counts. */
    public Instant keptFrom() {
        return hold.flatMap(Hold::keptFrom).orElse(Instant.EPOCH);
    }

    /** Its name when the hold was placed. */
    LoginName firstLogin() {
        return hold.map(Hold::login).orElse(login);
    }

    /**
     * The other accounts that have a name of this one now. An order names an address, so officers
     * must decide about them.
     */
    public List<AccountId> successors(AccountDirectory directory, Registry registry) {
        Set<LoginName> names = new HashSet<>(List.of(login, firstLogin()));
        recorded(registry).ifPresent(it -> names.addAll(it.names()));
        directory.findDeletion(id).ifPresent(it -> names.addAll(it.entry().names()));
        return names.stream()
                .flatMap(it -> directory.findQuickly(it).stream())
                .map(DirectoryEntry::account)
                .filter(it -> !it.equals(id))
                .distinct()
                .toList();
    }

    /** Who the account was during the hold. */
    public Optional<HoldStore.Member> recorded(Registry registry) {
        return hold.flatMap(it -> HoldStore.member(registry, it, id));
    }
}
