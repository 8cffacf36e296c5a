package io.culver.node.admin.encryption;

import io.culver.mailbox.store.DataKey;
import io.culver.mailbox.store.KeyChain;
import io.culver.model.AccountId;
import io.culver.model.MailException;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.api.WrongUsage;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The only code that deletes data keys. It checks all of them before it deletes the first. */
@Description(
        name = "encryption retire",
        audit = "retire-master-key",
        right = Right.SYSTEM,
        task = true,
        reportsProgress = true,
        atStandby = true,
        text = {
            "Ends the use of an older master key, and deletes the keys of erased accounts that only it opens.",
            "Once you destroy the key, those accounts are unreadable in every backup, and backups from before the rotation are unreadable for all."
        })
public record RetireKey(
        @Argument(
                        label = "FINGERPRINT",
                        text = "Of the master key, as 'encryption status' prints it.")
                String fingerprint)
        implements Operation.WithProgress<EncryptionTopic, RetireKey.Retired> {
    public static final String PATTERN = "[0-9a-f]{16}";

    public RetireKey {
        if (!fingerprint.matches(PATTERN)) {
            throw new WrongUsage("FINGERPRINT must be 16 hexadecimal digits");
        }
    }

    /**
     * The progress, or the result.
     *
     * @param deleted the data keys that this call has deleted
     * @param notes about erased accounts that stay readable somewhere, each reported once
     * @param rotated only backups that began later can do without the key
     * @param openMatters of legal holds
     */
    public record Retired(
            boolean isDone,
            long deleted,
            List<AccountNote> notes,
            Instant rotated,
            List<String> openMatters) {}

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
        if (topic.lastBackup().filter(rotated::isBefore).isEmpty()) {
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
        List<Verdict> verdicts = new ArrayList<>();
        Set<AccountId> unremoved = topic.walks().deleted();
        topic.walks()
                .keys(
                        (account, row) ->
                                judge(topic, chain, account, row)
                                        .or(() -> ifAmong(unremoved, account)),
                        batch -> {
                            batch.forEach(it -> it.ifPresent(verdicts::add));
                            progress.accept(new Retired(false, 0, List.of(), rotated, List.of()));
                        });
        long deleted = 0;
        for (Verdict verdict : verdicts) {
            verdict.toDelete.ifPresent(it -> delete(topic, it));
            deleted += verdict.toDelete.isPresent() ? 1 : 0;
            progress.accept(
                    new Retired(
                            false, deleted, verdict.note.stream().toList(), rotated, List.of()));
        }
        topic.rows()
                .changeChain(it -> it.keys().contains(fingerprint) ? it.retiring(fingerprint) : it);
        return new Retired(
                true, deleted, List.of(), rotated, topic.neighbours().openMatters().get());
    }

    private static Optional<Verdict> ifAmong(Set<AccountId> unremoved, AccountId account) {
        return unremoved.contains(account)
                ? Optional.of(
                        Verdict.kept(
                                account,
                                "not shredded yet: it is deleted, but its data are still stored"))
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
                                    "not shredded yet: it was erased less than seven days before the rotation"));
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
                "remove it from the nodes' file, and destroy its copies when no backup from before %s is needed any more",
                result.rotated.truncatedTo(ChronoUnit.SECONDS));
        out.note("warning: without the key, those backups are unreadable for ALL accounts");
        if (!result.openMatters.isEmpty()) {
            out.note(
                    "warning: an order may cover old backups; these matters of legal holds are open: "
                            + String.join(", ", result.openMatters));
        }
    }
}
