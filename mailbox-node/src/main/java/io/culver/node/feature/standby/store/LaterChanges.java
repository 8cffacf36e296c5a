package io.culver.node.feature.standby.store;

import io.culver.accounts.access.ExtraCredential;
import io.culver.accounts.codec.LedgerCodec;
import io.culver.accounts.credential.CredentialRepository;
import io.culver.accounts.directory.Groups;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.PasswordHash;
import io.culver.accounts.store.Registry;
import io.culver.accounts.store.SharingRecords;
import io.culver.model.AccountId;
import io.culver.model.GroupName;
import io.culver.model.LoginName;
import io.culver.model.Octets;
import io.culver.node.feature.standby.link.FormerPrimary;
import io.culver.node.feature.standby.link.Invitation;
import io.culver.node.feature.standby.link.RecordKey;
import io.culver.node.frame.api.Table;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Notes which parts of accounts and records are changed while a rescue is due. These have no
 * history. But if a part differs from the former primary's and has no note, then that site has
 * changed it in the lost time.
 *
 * <p>A note is written before its change is acknowledged, and is shipped. The rescue's own changes
 * get notes, too. Thread-safe.
 */
public final class LaterChanges {
    /** The account or the record was added or undeleted. */
    public static final String ADDED = "added";

    /** The record was replaced or deleted. */
    public static final String CHANGED = "changed";

    public static final String PASSWORD = "password";
    public static final String DISABLED = "disabled";
    public static final String LOGIN = "login";
    public static final String PERSON = "person";
    public static final String RETENTION = "retention";
    public static final String EXPIRY = "expiry";

    private static final AccountId BEGINNINGS = SharingRecords.derived("notes", "begun");

    private static final ScopedValue<Integer> RESCUE = ScopedValue.newInstance();

    /**
     * The latest change of a part. Its fields are stored.
     *
     * @param rescue if a rescue has made it, the {@link FormerPrimary#term} of that
     */
    public record Note(int term, Optional<Integer> rescue) {}

    private final SiteStore here;

    LaterChanges(SiteStore here) {
        this.here = here;
    }

    public static String name(LoginName name) {
        return "name " + name;
    }

    /**
     * The account had this hash. A login replaces an imported one, which is no change of the
     * password.
     */
    public static String formerHash(PasswordHash hash) {
        return "hash " + Invitation.hash(hash.phc());
    }

    public static String group(GroupName group) {
        return list(Groups.usersOf(group));
    }

    /** A digest, as the id may be that of a guest who is erased later. */
    private static String list(AccountId id) {
        return "list " + Invitation.hash(id.toString());
    }

    /** The parts that were changed in this term or later. That of a credential is its id. */
    public Set<String> since(int term, AccountId id) {
        return notes(id).stream()
                .filter(it -> it.getValue().term() >= term)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /** Notes what this thread changes meanwhile as the work of a rescue. */
    public static void duringRescue(int term, Runnable change) {
        ScopedValue.where(RESCUE, term).run(change);
    }

    /**
     * The keys of the notes that rescues of sites lost before this term have written, with the
     * terms of those.
     */
    public Map<RecordKey, Integer> byRescuesBefore(int term, AccountId id) {
        Map<RecordKey, Integer> found = new HashMap<>();
        for (Map.Entry<String, Note> it : notes(id).stream().toList()) {
            var key =
                    new RecordKey(
                            RecordKey.Kind.REGISTRY, SiteSections.LATER.of(id).text(), it.getKey());
            it.getValue()
                    .rescue()
                    .filter(rescue -> rescue < term)
                    .ifPresent(rescue -> found.put(key, rescue));
        }
        return found;
    }

    /** Also answers for an account that is erased. */
    public boolean wasDeletedSince(int term, AccountId account) {
        return !since(term, tombstone(account)).isEmpty();
    }

    private static AccountId tombstone(AccountId account) {
        return SharingRecords.derived("deleted", account.toString());
    }

    private Table<Note> notes(AccountId id) {
        return new Table<>(
                here.guardedAccounts().registry(), SiteSections.LATER.of(id), Note.class);
    }

    /**
     * To be called just before a forced promotion. No standby follows yet, so the row needs no
     * position.
     */
    public void begin(int term) {
        var table =
                new Table<>(
                        here.plainAccounts().registry(),
                        SiteSections.LATER.of(BEGINNINGS),
                        Note.class);
        table.add(Integer.toString(term), new Note(term, Optional.empty()));
    }

    /** False if version 0.4 has made that promotion, or the rescue has not been due ever since. */
    public boolean areComplete(FormerPrimary former) {
        return former.isDue()
                && former.since().equals(former.replaced())
                && notes(BEGINNINGS).find(Integer.toString(former.term())).isPresent();
    }

    /** Whether changes get notes: from the first {@link #begin} on, while a rescue is due. */
    boolean areNoted() {
        return here.site().known().serves()
                && !here.formers().knownDue().isEmpty()
                && !notes(BEGINNINGS).list("", 1).isEmpty();
    }

    /** Does nothing unless a rescue is due. */
    public void note(AccountId id, String part) {
        if (areNoted()) {
            Optional<Integer> rescue =
                    RESCUE.isBound() ? Optional.of(RESCUE.get()) : Optional.empty();
            notes(id).put(part, new Note(here.site().known().term(), rescue));
        }
    }

    /** The steps of an erasure must leave no new rows. */
    void noteIfLive(AccountId account, String part) {
        if (areNoted() && here.entry(account).isPresent()) {
            note(account, part);
        }
    }

    /** Notes the changes that the store cannot tell from what a login writes. */
    public void watch(CredentialRepository credentials) {
        credentials.onChange((account, change, _) -> {
            switch (change) {
                case PASSWORD_CHANGED -> note(account, PASSWORD);
                case SECOND_FACTOR_ON, RECOVERY_CODES_MADE ->
                        note(account, ExtraCredential.SecondFactor.ID);
                case ACTS_FOR_OTHERS_ON -> note(account, ExtraCredential.ActsForOthers.ID);
                case APP_PASSWORD_ADDED,
                        APP_PASSWORD_REVOKED,
                        SECOND_FACTOR_OFF,
                        ACTS_FOR_OTHERS_OFF -> {}
            }
        });
    }

    /** Among the records of sharing are the lists of each group's users. */
    void shared(AccountId list, AccountId account) {
        noteIfLive(account, list(list));
    }

    void deleting(AccountId account) {
        note(tombstone(account), CHANGED);
    }

    void replaced(DirectoryEntry before, DirectoryEntry after) {
        AccountId account = before.account();
        if (!before.hash().equals(after.hash())) {
            note(account, formerHash(before.hash()));
        }
        if (before.isDisabled() != after.isDisabled()) {
            note(account, DISABLED);
        }
        if (!before.login().equals(after.login())) {
            note(account, LOGIN);
        }
        Stream.concat(before.aliases().stream(), after.aliases().stream())
                .filter(it -> before.aliases().contains(it) != after.aliases().contains(it))
                .forEach(it -> note(account, name(it)));
    }

    /**
     * Notes a row that was written.
     *
     * @param next its new value, if it was replaced
     */
    void written(Registry.Row row, String part, Optional<Octets> next) {
        RecordKey key = RecordKey.of(row);
        Optional<SettingRow> kind = SettingRow.of(key).filter(_ -> areNoted());
        if (kind.isEmpty() || (kind.get() == SettingRow.DOMAIN && onlyCounts(row, next))) {
            return;
        }
        if (kind.get() == SettingRow.PERSON) {
            noteIfLive(SiteRecords.id(row.name()), PERSON);
        } else if (kind.get() == SettingRow.SENDERS || kind.get() == SettingRow.DEMANDS) {
            AccessRows.differences(kind.get(), Optional.of(row.value()), next)
                    .forEach(it -> noteIfLive(SiteRecords.id(row.name()), it));
        } else {
            note(key.id(), part);
        }
    }

    private static boolean onlyCounts(Registry.Row ledger, Optional<Octets> next) {
        return next.map(it -> LedgerCodec.ledger(it).settings())
                .filter(it -> it.equals(LedgerCodec.ledger(ledger.value()).settings()))
                .isPresent();
    }
}
