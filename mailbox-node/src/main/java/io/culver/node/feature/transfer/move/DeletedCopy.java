package io.culver.node.feature.transfer.move;

import io.culver.accounts.access.ExtraCredential;
import io.culver.accounts.credential.CredentialRepository;
import io.culver.accounts.credential.SealedCredentials;
import io.culver.accounts.directory.AccountTraces;
import io.culver.accounts.store.CredentialStore;
import io.culver.accounts.store.Deletion;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.PasswordHash;
import io.culver.accounts.store.Registry;
import io.culver.accounts.store.StoredCredential;
import io.culver.accounts.store.memory.MemoryAccountStore;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.store.CoreSections;
import io.culver.model.AccountId;
import io.culver.model.EntryId;
import io.culver.model.LoginName;
import io.culver.model.MailException;
import io.culver.node.feature.takeover.later.LaterCredentials;
import io.culver.node.feature.takeover.later.LaterRestrictions;
import io.culver.node.feature.takeover.later.LaterRights;
import io.culver.node.frame.access.LoginDemands;
import io.culver.node.frame.api.Repetition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * What a store still has of an account whose pack arrives. It is read before the arrival deletes
 * it, and its revocations are repeated before the account gets its names. For one use.
 */
final class DeletedCopy {

    private final Destination here;
    private final AccountId id;
    private final AccountPart.Terms terms;
    private final Optional<Deletion> deletion;
    private final LoginDemands demands;
    private final boolean isErased;
    private final boolean wasMovedAway;
    private final List<String> lines = new ArrayList<>();
    private Optional<List<ExtraCredential>> credentials = Optional.empty();
    private Optional<LaterRights> rights = Optional.empty();
    private Optional<ReplacedAccount.Digests> digests = Optional.empty();
    private Optional<LaterRestrictions> restrictions = Optional.empty();
    private PasswordHash hash = PasswordHash.NONE;

    /**
     * @param state of the deleted account, if its log can be read
     */
    DeletedCopy(Destination here, AccountPart.Beginning beginning, Optional<AccountState> state) {
        this.here = here;
        id = beginning.account();
        terms = beginning.terms();
        deletion = here.accounts().directory().findDeletion(id);
        Registry registry = here.accounts().registry();
        demands = new LoginDemands(registry, here.clock());
        wasMovedAway = registry.find(CoreSections.MOVED.of(id).text(), id.toString()).isPresent();
        isErased = deletion.map(here::isErased).orElseGet(() -> hasLeftOnlyADigest(beginning));
        if (deletion.isPresent()) {
            credentials =
                    read(
                            "credentials",
                            () -> new CredentialRepository(here.accounts().credentials()).list(id));
            if (deletion.get().isGivenUp()) {
                recall(); // the log and the rows may be those of an earlier pack
            } else {
                restrictions = read("links and demands", () -> LaterRestrictions.of(id, demands));
                rights = state.filter(it -> it.mailboxCount() > 0).map(LaterRights::of);
            }
            if (rights.isEmpty() && digests.isEmpty()) {
                lines.add(
                        "not read: the shares and filters of the deleted account; those of the pack work again");
            }
        }
    }

    private void recall() {
        Optional<ReplacedAccount> stored = ReplacedAccount.find(here.accounts().registry(), id);
        if (stored.isEmpty()) {
            lines.add(
                    "not read: the shares and filters of the deleted account, which an earlier command has begun to remove; so those of the pack end");
        }
        digests =
                stored.map(ReplacedAccount::digests)
                        .orElse(Optional.of(new ReplacedAccount.Digests(List.of())));
        restrictions = stored.flatMap(ReplacedAccount::restrictions);
    }

    /** Stores what a repetition needs. To be called before anything is deleted. */
    void keep() {
        if (deletion.isPresent() && !deletion.get().isGivenUp()) {
            Optional<Instant> time = deletion.map(Deletion::time).filter(_ -> !isErased);
            new ReplacedAccount(time, rights.map(ReplacedAccount.Digests::of), restrictions)
                    .store(here.accounts().registry(), id);
        }
    }

    /**
     * The digest of a name is not that of this account if a namesake has a record of its deletion.
     */
    private boolean hasLeftOnlyADigest(AccountPart.Beginning beginning) {
        return beginning.names().stream().anyMatch(new AccountTraces(here.accounts())::wasDeleted)
                && here.accounts().directory().findDeletions(beginning.names()).isEmpty();
    }

    private <T> Optional<T> read(String what, Supplier<T> read) {
        try {
            return Optional.of(read.get());
        } catch (MailException failure) {
            lines.add(
                    "not read: the %s of the deleted account (%s)"
                            .formatted(what, failure.getMessage()));
            return Optional.empty();
        }
    }

    /**
     * Whether the arrived log, before its new life, shows that the account was moved away from
     * here, and has changed since.
     */
    boolean isEarlierThan(AccountState arrived, Optional<EntryId> last) {
        return wasMovedAway
                && last.filter(it ->
                                arrived.seq().isAfter(it.seq())
                                        && here.owners().wholeState(id).has(it))
                        .isPresent();
    }

    /** Whether its credentials could be read. */
    boolean hasCredentials() {
        return credentials.isPresent();
    }

    /**
     * Returns the credentials that the account gets. Stores none, so that a revoked one is never
     * stored, whatever interrupts the arrival.
     */
    List<StoredCredential> credentialsFor(DirectoryEntry packed, List<StoredCredential> inPack) {
        hash = packed.hash();
        if (deletion.isEmpty()) {
            return inPack;
        }
        CredentialStore staged = MemoryAccountStore.open().credentials();
        for (StoredCredential it : inPack) {
            var _ =
                    staged.add(
                            id,
                            here.accounts().credentials() instanceof SealedCredentials keys
                                    ? keys.open(id, it)
                                    : it);
        }
        var target =
                new LaterCredentials.Target(
                        packed,
                        new CredentialRepository(staged),
                        it -> hash = it,
                        it -> demands.retire(id, it),
                        _ -> {});
        var later =
                new LaterCredentials(deletion.get().entry().hash(), credentials.orElse(List.of()));
        apply(later.repeatIn(target, terms.takesCredentials()));
        return staged.list(id);
    }

    /** Repeats the other revocations, and returns the entry that the account gets. */
    DirectoryEntry repeatRevocations(DirectoryEntry packed, AccountState arrived) {
        if (deletion.isEmpty()) {
            return packed;
        }
        DirectoryEntry later = deletion.get().entry();

        rights.or(() -> digests.map(it -> it.sharedWith(arrived)))
                .ifPresent(it -> apply(it.repeatIn(here.owners().owner(id))));
        restrictions.ifPresent(it -> apply(it.repeatIn(id, demands)));
        return withNamesOf(later, packed).with(hash).withDisabled(isDisabled(later, packed));
    }

    private void apply(List<Repetition> all) {
        for (Repetition it : all) {
            it.action().run();
            lines.add(it.text());
        }
    }

    /** The account keeps the name by which the operator knows the pack. */
    private DirectoryEntry withNamesOf(DirectoryEntry later, DirectoryEntry packed) {
        Set<LoginName> aliases = new HashSet<>(packed.aliases());
        aliases.retainAll(later.names());
        packed.aliases().stream()
                .filter(it -> !aliases.contains(it))
                .forEach(it -> lines.add("the alias " + it + " is removed"));
        return packed.with(packed.login(), aliases);
    }

    private boolean isDisabled(DirectoryEntry later, DirectoryEntry packed) {
        if (later.isDisabled() && !packed.isDisabled()) {
            lines.add("the account is disabled");
        }
        return later.isDisabled() || packed.isDisabled();
    }

    /** Whether the account must arrive without its names, as it was erased. */
    boolean staysDeleted() {
        return isErased && !terms.revivesErased();
    }

    /**
     * Records the deletion of the arrived account, and returns true; or returns false if that could
     * not be undone.
     */
    boolean deleteAgain(DirectoryEntry entry) {
        var next = new Deletion(entry, here.clock().instant());
        if (!here.users().deletion().canBeUndone(entry)) {
            lines.addFirst(
                    "the account was erased here, so it is disabled: 'culver account enable' undoes that");
            return false;
        }
        here.owners().statuses().close(id);
        here.accounts().directory().putDeletion(next);
        ReplacedAccount.delete(here.accounts().registry(), id);
        lines.addFirst(
                "the account was erased here, so it is deleted: 'culver account undelete' undoes that");
        return true;
    }

    /** What was taken over, in words. */
    List<String> lines() {
        return FirstLines.of(lines, "changes");
    }
}
