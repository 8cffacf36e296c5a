package io.culver.node.admin.encryption;

import io.culver.accounts.store.DirectoryEntry;
import io.culver.mailbox.store.DataKey;
import io.culver.mailbox.store.KeyChain;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/** Reads the key of each account, unless only the summary is wanted. */
@Description(
        name = "encryption status",
        audit = "show-encryption",
        right = Right.SYSTEM,
        task = true,
        reportsProgress = true,
        atStandby = true,
        text = {"Shows the master keys, and lists the accounts that have plain data."})
public record ShowEncryption(
        @Argument(
                        option = "--summary",
                        text =
                                "Only shows the master keys. With millions of accounts, the list takes minutes.")
                boolean summary)
        implements Operation.WithProgress<EncryptionTopic, ShowEncryption.EncryptionStatus> {
    /**
     * The master keys of the store, by their fingerprints.
     *
     * @param active absent unless the store is encrypted
     * @param older those that are not retired yet
     * @param rotated absent during a rotation
     * @param inFile those of the answering node
     * @param missing the keys that this node lacks
     */
    public record MasterKeyState(
            Optional<String> active,
            List<String> older,
            Optional<Instant> rotated,
            List<String> retired,
            List<String> inFile,
            List<String> missing,
            boolean hasPlainStandby) {}

    /**
     * The progress, or the result.
     *
     * @param plain the accounts that have plain data
     * @param notes about such accounts, each reported once
     */
    public record EncryptionStatus(
            boolean isDone,
            MasterKeyState keys,
            long accounts,
            long plain,
            List<AccountNote> notes) {
        private EncryptionStatus plus(List<Optional<AccountNote>> batch) {
            List<AccountNote> found = batch.stream().flatMap(Optional::stream).toList();
            return new EncryptionStatus(
                    false, keys, accounts + batch.size(), plain + found.size(), found);
        }
    }

    @Override
    public boolean carriesHolds() {
        return true;
    }

    @Override
    public void checkEarly(Call<EncryptionTopic> on) {
        var _ = topic(on);
    }

    private EncryptionTopic topic(Call<EncryptionTopic> on) {
        return summary ? on.topic() : EncryptionTopic.ofOperator(on);
    }

    @Override
    public EncryptionStatus run(Call<EncryptionTopic> on, Consumer<EncryptionStatus> progress) {
        EncryptionTopic topic = topic(on);
        var sums = new AtomicReference<>(new EncryptionStatus(false, keys(topic), 0, 0, List.of()));
        if (!summary && sums.get().keys.active.isPresent()) {
            topic.walks()
                    .accounts(
                            it -> plainData(topic, it).map(text -> AccountNote.of(it, text)),
                            batch -> progress.accept(sums.updateAndGet(it -> it.plus(batch))));
        }
        EncryptionStatus all = sums.get();
        return new EncryptionStatus(true, all.keys, all.accounts, all.plain, List.of());
    }

    private static MasterKeyState keys(EncryptionTopic topic) {
        topic.check();
        Optional<KeyChain> chain = topic.rows().chain();
        return new MasterKeyState(
                chain.map(KeyChain::active),
                chain.map(it -> it.keys().subList(0, it.keys().size() - 1)).orElse(List.of()),
                chain.flatMap(KeyChain::rotated),
                chain.map(KeyChain::retired).orElse(List.of()),
                topic.rows().masters().inFile(),
                topic.missing(),
                topic.neighbours().hasPlainStandby().getAsBoolean());
    }

    private static Optional<String> plainData(EncryptionTopic topic, DirectoryEntry account) {
        try {
            Optional<DataKey> key = topic.rows().find(account.account());
            if (key.isEmpty()) {
                return Optional.of("has no data key; run 'culver encryption enable'");
            }
            return key.filter(DataKey::hasPlainData)
                    .map(it ->
                            "plain data from before "
                                    + it.usedFrom().truncatedTo(ChronoUnit.SECONDS));
        } catch (MailException failure) {
            failure.rethrowUnless(MailError.CORRUPTION);
            return Optional.of("its data key is damaged");
        }
    }

    @Override
    public void print(EncryptionStatus result, Output out) {
        result.notes.forEach(it -> out.line("%s", it.line()));
        if (!result.isDone) {
            return;
        }
        MasterKeyState keys = result.keys;
        keys.active.ifPresentOrElse(
                it -> printKeys(it, keys, out), () -> out.line("encryption: off"));
        out.line(
                "master keys in this node's file: %s",
                keys.inFile.isEmpty() ? "none" : String.join(", ", keys.inFile));
        if (keys.active.isPresent() && !summary) {
            out.line("accounts with plain data: %s of %s", result.plain, result.accounts);
        }
        keys.missing.forEach(it -> out.failure("missing: " + it));
    }

    private static void printKeys(String active, MasterKeyState keys, Output out) {
        out.line("encryption: on");
        out.line(
                "active master key: %s, %s",
                active,
                keys.rotated
                        .map(it -> "since " + it.truncatedTo(ChronoUnit.SECONDS))
                        .orElse(
                                "its rotation has not ended: run 'culver encryption rotate' again"));
        keys.older.forEach(it -> out.line("older master key, not retired: %s", it));
        keys.retired.forEach(it -> out.line("retired master key: %s", it));
        if (keys.hasPlainStandby) {
            out.line("the standby is not encrypted");
        }
    }
}
