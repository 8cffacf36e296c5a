package io.culver.node.admin.encryption;

import io.culver.mailbox.store.DataKey;
import io.culver.mailbox.store.Encryption;
import io.culver.mailbox.store.KeyChain;
import io.culver.mailbox.store.encryption.KeyForms;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.api.WrongUsage;
import io.culver.storage.FileScrub;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The only code that deletes data keys. It checks all of them before it changes the first.
 * Afterwards no row needs the master key, and it opens none. ADR 0132
 */
@Description(
        name = "encryption retire",
        audit = "retire-master-key",
        right = Right.SYSTEM,
        task = true,
        reportsProgress = true,
        atStandby = true,
        text = {
            "Ends the use of an older master key, so that it opens nothing in the store, and deletes the keys of erased accounts that only it opens.",
            "Once you destroy the key, those accounts are unreadable in every backup, and backups from before the rotation need the keys of a later one."
        })
public record RetireKey(
        @Argument(
                        label = "FINGERPRINT",
                        text = "Of the master key, as 'encryption status' prints it.")
                String fingerprint)
        implements Operation.WithProgress<EncryptionTopic, RetireKey.Retired> {
    public static final String PATTERN = "[0-9a-f]{16}";

    /** The tasks and files that a refusal names, and the accounts without keys that are named. */
    private static final int NAMED = 10;

    public RetireKey {
        if (!fingerprint.matches(PATTERN)) {
            throw new WrongUsage("FINGERPRINT must be 16 hexadecimal digits");
        }
    }

    /**
     * The progress, or the result.
     *
     * @param deleted the data keys that this call has deleted
     * @param notes about erased accounts that stay readable somewhere, each reported once; in the
     *     result, about accounts that lack their keys
     * @param rotated only backups that began later can do without the key
     * @param openMatters of legal holds
     * @param leftInFiles why the store's files still have old rows that the key opens
     */
    public record Retired(
            boolean isDone,
            long deleted,
            List<AccountNote> notes,
            Instant rotated,
            List<String> openMatters,
            Optional<String> leftInFiles) {
        static Retired soFar(long deleted, List<AccountNote> notes, Instant rotated) {
            return new Retired(false, deleted, notes, rotated, List.of(), Optional.empty());
        }
    }

    /** What the retirement does to one data key. */
    private record Verdict(Optional<DataKey> toDelete, Optional<AccountNote> note) {
        static Verdict kept(AccountId account, String why) {
            return new Verdict(Optional.empty(), Optional.of(AccountNote.of(account, why)));
        }
    }

    @Override
    public boolean deletesForGood() {
        return true;
    }

    @Override
    public boolean carriesHolds() {
        return true;
    }

    @Override
    public void checkEarly(Call<EncryptionTopic> on) {
        var _ = checked(EncryptionTopic.ofOperator(on));
    }

    private KeyChain checked(EncryptionTopic topic) {
        KeyChain chain = topic.requireChain();
        if (chain.active().equals(fingerprint)) {
            throw KeyChecks.refusal(
                    "master key %s is the active one: run 'culver encryption rotate' with a new key first",
                    fingerprint);
        }
        if (!chain.keys().contains(fingerprint) && !chain.retired().contains(fingerprint)) {
            throw KeyChecks.refusal(
                    "the store has no master key %s: see 'culver encryption status'", fingerprint);
        }
        Instant rotated =
                chain.rotated()
                        .orElseThrow(() ->
                                KeyChecks.refusal(
                                        "the last rotation has not ended: run 'culver encryption rotate' again"));
        if (topic.copy().mayLackHolds()) {
            throw KeyChecks.refusal(
                    "this store may lack legal holds, as it was restored or promoted less than a week ago, or is a copy");
        }
        Optional<Instant> backup = topic.lastBackup();
        boolean isStandbyWithoutBackups = backup.isEmpty() && topic.copy().isHeld();
        if (!isStandbyWithoutBackups && backup.filter(rotated::isBefore).isEmpty()) {
            throw KeyChecks.refusal(
                    "no backup has begun since the rotation at %s, so each needs an older key: take one first",
                    rotated.truncatedTo(ChronoUnit.SECONDS));
        }
        topic.checks().requireOnAllNodes(chain.needed());
        return chain;
    }

    @Override
    public Retired run(Call<EncryptionTopic> on, Consumer<Retired> progress) {
        EncryptionTopic topic = EncryptionTopic.ofOperator(on);
        KeyChain chain = checked(topic);
        Instant rotated = chain.rotated().orElseThrow();
        DependentRows dependent = topic.dependentRows();
        requireConvertible(topic, dependent, rotated);
        Runnable step = () -> progress.accept(Retired.soFar(0, List.of(), rotated));
        List<Verdict> verdicts = judgeAll(topic, chain, step);

        boolean hasConverted = dependent.convert(chain);
        long deleted = 0;
        for (Verdict verdict : verdicts) {
            verdict.toDelete.ifPresent(it -> delete(topic, it));
            deleted += verdict.toDelete.isPresent() ? 1 : 0;
            progress.accept(Retired.soFar(deleted, verdict.note.stream().toList(), rotated));
        }
        Retired soFar = Retired.soFar(deleted, List.of(), rotated);
        // First, so that the status never calls a key retired that still opens the rows.
        dropForms(topic, retiredIn(chain), () -> progress.accept(soFar));
        // A writer that does not see this change has written before the second walk.
        dropForms(topic, topic.rows().changeChain(this::retiredIn), () -> progress.accept(soFar));
        return new Retired(
                true,
                deleted,
                keyless(topic, () -> progress.accept(soFar)),
                hasConverted ? topic.now() : rotated,
                topic.neighbours().openMatters().get(),
                scrub(topic));
    }

    /** The first accounts whose keys the backups since the rotation may lack. */
    private static List<AccountNote> keyless(EncryptionTopic topic, Runnable step) {
        String advice =
                "its data key is missing: do not destroy the master key before 'culver encryption recover-key' and a new backup";
        List<AccountNote> notes = new ArrayList<>();
        if (topic.lostKeys().lacksKey(Encryption.INSTALLATION)) {
            notes.add(AccountNote.of(Encryption.INSTALLATION, advice));
        }
        topic.walks()
                .accounts(
                        it -> Optional.of(it).filter(_ -> topic.lostKeys().lacksKey(it.account())),
                        batch -> {
                            batch.stream()
                                    .flatMap(Optional::stream)
                                    .limit(NAMED - notes.size())
                                    .forEach(it -> notes.add(AccountNote.of(it, advice)));
                            step.run();
                        });
        return notes;
    }

    private KeyChain retiredIn(KeyChain chain) {
        return chain.keys().contains(fingerprint) ? chain.retiring(fingerprint) : chain;
    }

    private void requireConvertible(
            EncryptionTopic topic, DependentRows dependent, Instant rotated) {
        List<DependentRows.Row> rows = dependent.needing(fingerprint);
        List<DependentRows.Row> locked = rows.stream().filter(DependentRows.Row::isLocked).toList();
        // Later they are given up: they would have expired, and the key may be destroyed.
        if (!locked.isEmpty() && !topic.steady().isOlder(rotated, RotateKeys.UNUSED)) {
            throw KeyChecks.refusal(
                    "master key %s is missing, and these may need it: %s; add it to the nodes' file, or wait until %s",
                    fingerprint,
                    named(locked),
                    rotated.plus(RotateKeys.UNUSED).truncatedTo(ChronoUnit.SECONDS));
        }
        if (!dependent.isFinalized() && rows.size() > locked.size()) {
            throw KeyChecks.refusal(
                    "these need master key %s until the upgrade is finalized: %s; run 'culver cluster finalize-upgrade' and then this command, or wait until they expire, at most a week after the last task has ended",
                    fingerprint, named(rows));
        }
    }

    private static String named(List<DependentRows.Row> rows) {
        return rows.stream()
                        .limit(NAMED)
                        .map(DependentRows.Row::label)
                        .collect(Collectors.joining(", "))
                + (rows.size() > NAMED ? " and " + (rows.size() - NAMED) + " more" : "");
    }

    private List<Verdict> judgeAll(EncryptionTopic topic, KeyChain chain, Runnable step) {
        List<Verdict> verdicts = new ArrayList<>();
        Set<AccountId> unremoved = topic.walks().deleted();
        topic.walks()
                .keys(
                        (account, row) ->
                                judge(topic, chain, account, row)
                                        .or(() -> ifAmong(unremoved, account)),
                        batch -> {
                            batch.forEach(it -> it.ifPresent(verdicts::add));
                            step.run();
                        });
        return verdicts;
    }

    private static void dropForms(EncryptionTopic topic, KeyChain chain, Runnable step) {
        chain.retired().forEach(topic.layer().passing()::delete);
        topic.walks()
                .keys((account, row) -> dropForms(topic, chain, account, row), _ -> step.run());
    }

    /** Returns whether the row had any. A damaged one has been named already. */
    private static boolean dropForms(
            EncryptionTopic topic, KeyChain chain, AccountId account, Supplier<DataKey> row) {
        try {
            if (KeyForms.hasRetired(row.get(), chain)) {
                KeyForms.dropRetired(topic.rows(), account, chain);
                return true;
            }
        } catch (MailException failure) {
            failure.rethrowUnless(MailError.CORRUPTION);
            if (!topic.needsKey(account)) {
                KeyForms.deleteIfDamaged(topic.rows(), account);
            }
        }
        return false;
    }

    /** Returns why the store's files keep the old rows. The key is retired all the same. */
    private static Optional<String> scrub(EncryptionTopic topic) {
        Optional<FileScrub> scrub = topic.disk().scrub();
        try {
            scrub.ifPresent(FileScrub::runOnRegistry);
        } catch (MailException failure) {
            return Optional.of(failure.getMessage() + "; then run this command again");
        }
        return scrub.isPresent()
                ? Optional.empty()
                : Optional.of("only a compaction removes them; if the key has leaked, run one now");
    }

    private static Optional<Verdict> ifAmong(Set<AccountId> unremoved, AccountId account) {
        return unremoved.contains(account)
                ? Optional.of(
                        Verdict.kept(
                                account,
                                "not shredded yet: it is deleted, and waits for the removal of its data and then a rotation"))
                : Optional.empty();
    }

    /** Absent for the key of a live account. Fails if such a key would be lost. */
    private Optional<Verdict> judge(
            EncryptionTopic topic, KeyChain chain, AccountId account, Supplier<DataKey> row) {
        DataKey key;
        try {
            key = row.get();
        } catch (MailException _) {
            return Optional.of(
                    Verdict.kept(account, "its data key is damaged, and only a backup has it"));
        }
        if (key.forms().containsKey(chain.active())) {
            return key.unusedSince()
                    .map(_ ->
                            Verdict.kept(
                                    account,
                                    "not shredded yet: its data were removed less than seven running days before the rotation"));
        }
        if (key.unusedSince().isEmpty() || topic.needsKey(account)) {
            throw stillNeeded(account);
        }
        List<String> others =
                chain.keys().stream()
                        .filter(it -> !it.equals(fingerprint) && key.forms().containsKey(it))
                        .toList();
        if (!others.isEmpty()) {
            return Optional.of(
                    Verdict.kept(
                            account,
                            "not shredded yet: master key " + others.getLast() + " opens it, too"));
        }
        Optional<AccountNote> note =
                Optional.of(
                                AccountNote.of(
                                        account,
                                        "it had plain data, which stays readable in old backups"))
                        .filter(_ -> key.hasPlainData());
        return Optional.of(new Verdict(Optional.of(key), note));
    }

    /** An account that returns changes its row first, so the deletion then fails. */
    private static void delete(EncryptionTopic topic, DataKey key) {
        if (topic.needsKey(key.account()) || !topic.rows().delete(key)) {
            throw stillNeeded(key.account());
        }
    }

    private static MailException stillNeeded(AccountId account) {
        return KeyChecks.refusal(
                "account %s is in use or under legal hold, and the last rotation has left it out: run 'culver encryption rotate' again",
                account);
    }

    @Override
    public void print(Retired result, Output out) {
        result.notes.forEach(it -> out.line("%s", it.line()));
        if (!result.isDone) {
            return;
        }
        out.line(
                "master key %s is retired; the keys of %s erased accounts were deleted",
                fingerprint, result.deleted);
        out.line(
                "remove it from the nodes' file, and destroy its copies when a backup from after %s is safe, and no data key is missing",
                result.rotated.truncatedTo(ChronoUnit.SECONDS));
        result.leftInFiles.ifPresent(
                it -> out.note("the store's files still have old rows that the key opens: " + it));
        out.note(
                "warning: without the key, earlier backups are restored only by 'culver restore --keys-from' with a later one");
        if (!result.openMatters.isEmpty()) {
            out.note(
                    "warning: an order may cover old backups; these matters of legal holds are open: "
                            + String.join(", ", result.openMatters));
        }
    }
}
