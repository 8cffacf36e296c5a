package io.culver.accounts.directory;

import io.culver.accounts.store.AccountSections;
import io.culver.accounts.store.Deletion;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.Registry;
import io.culver.accounts.store.SharingRecords;
import io.culver.model.AccountId;
import io.culver.model.DomainName;
import io.culver.model.GroupName;
import io.culver.model.LoginName;
import io.culver.model.Octets;
import java.time.Clock;
import java.time.Instant;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * When domains and groups were erased. A deleted account cannot be changed then, so it loses its
 * aliases and shares for them when it is undeleted.
 */
public record EndedNames(Registry registry, Clock clock) {
    /** A stored format. */
    private static final int PARTS = 256;

    public void add(DomainName domain) {
        add(digest(domain));
    }

    public void add(GroupName group) {
        add(SharingRecords.group(group));
    }

    public boolean hasEndedSince(GroupName group, Deletion deletion) {
        return hasEndedSince(SharingRecords.group(group), deletion);
    }

    /**
     * A standby records a deletion with the later time at which it has learned of it. So it gets
     * the true time in a row.
     */
    void noteTimeOf(Deletion deletion) {
        AccountId account = deletion.entry().account();
        put(deletedAt(account), account, deletion.time());
    }

    /** The account was undeleted. */
    void forgetTimeOf(AccountId account) {
        registry.find(deletedAt(account), account.toString()).ifPresent(registry::delete);
    }

    /** The account without its aliases in other domains that were erased after its deletion. */
    DirectoryEntry remainderOf(Deletion deletion) {
        DirectoryEntry entry = deletion.entry();
        Optional<DomainName> own = DomainName.of(entry.login());
        Predicate<DomainName> isLost =
                it -> !own.equals(Optional.of(it)) && hasEndedSince(digest(it), deletion);
        Set<LoginName> aliases = new HashSet<>(entry.aliases());
        aliases.removeIf(it -> DomainName.of(it).filter(isLost).isPresent());
        return entry.with(entry.login(), aliases);
    }

    void add(AccountId digest) {
        put(section(digest), digest, clock.instant());
    }

    Optional<Instant> find(AccountId digest) {
        return find(section(digest), digest);
    }

    void forget(AccountId digest) {
        registry.find(section(digest), digest.toString()).ifPresent(registry::delete);
    }

    private boolean hasEndedSince(AccountId digest, Deletion deletion) {
        AccountId account = deletion.entry().account();
        return find(digest)
                .filter(it ->
                        !it.isBefore(find(deletedAt(account), account).orElse(deletion.time())))
                .isPresent();
    }

    /** A writer that wins a race has about the same time. */
    private void put(String section, AccountId id, Instant time) {
        Octets text = Octets.ofUtf8(time.toString());
        if (!registry.add(new Registry.Row(section, id.toString(), text))) {
            registry.find(section, id.toString()).ifPresent(it -> registry.replace(it, text));
        }
    }

    private Optional<Instant> find(String section, AccountId id) {
        return registry.find(section, id.toString()).map(it -> Instant.parse(it.value().utf8()));
    }

    private static String deletedAt(AccountId account) {
        return AccountSections.DELETED_AT.of(account).text();
    }

    private static AccountId digest(DomainName domain) {
        return SharingRecords.derived("ended", domain.value());
    }

    private static String section(AccountId digest) {
        return AccountSections.ENDED
                .at(Math.floorMod(digest.value().getLeastSignificantBits(), PARTS))
                .text();
    }
}
