package io.culver.node.admin.encryption;

import io.culver.accounts.store.DirectoryEntry;
import io.culver.mailbox.store.DataKey;
import io.culver.mailbox.store.Encryption;
import io.culver.mailbox.store.KeyChain;
import io.culver.node.admin.upkeep.grpc.PlainIndexCount;
import io.culver.node.admin.upkeep.grpc.SearchUpkeep;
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
        text = {
            "Shows the master keys, and lists the accounts that have plain data or lack their keys."
        })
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
     * @param notes about such accounts and those without their keys, each reported once
     * @param keyless the accounts whose data keys are missing
     * @param indexes absent in a summary, and in a plain store
     */
    public record EncryptionStatus(
            boolean isDone,
            MasterKeyState keys,
            long accounts,
            long plain,
            List<AccountNote> notes,
            Optional<Long> keyless,
            Optional<PlainIndexCount> indexes) {
        private static EncryptionStatus of(
                boolean isDone, MasterKeyState keys, long accounts, long plain, long keyless) {
            return new EncryptionStatus(
                    isDone,
                    keys,
                    accounts,
                    plain,
                    List.of(),
                    Optional.of(keyless),
                    Optional.empty());
        }

        private EncryptionStatus with(PlainIndexCount count) {
            return new EncryptionStatus(
                    isDone, keys, accounts, plain, notes, keyless, Optional.of(count));
        }

        private EncryptionStatus plus(List<Optional<Finding>> batch) {
            List<Finding> found = batch.stream().flatMap(Optional::stream).toList();
            long lacking = found.stream().filter(Finding::lacksKey).count();
            return new EncryptionStatus(
                    false,
                    keys,
                    accounts + batch.size(),
                    plain + found.size() - lacking,
                    found.stream().map(Finding::note).toList(),
                    keyless.map(it -> it + lacking),
                    indexes);
        }
    }

    private record Finding(boolean lacksKey, AccountNote note) {}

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
        var sums = new AtomicReference<>(EncryptionStatus.of(false, keys(topic), 0, 0, 0));
        if (!summary && sums.get().keys.active.isPresent()) {
            var _ = topic.lostKeys().lacksKey(Encryption.INSTALLATION);
            topic.walks()
                    .accounts(
                            it -> examine(topic, it),
                            batch -> progress.accept(sums.updateAndGet(it -> it.plus(batch))));
        }
        EncryptionStatus all = sums.get();
        // Anew, with the keys that the walk has found missing.
        var done =
                EncryptionStatus.of(
                        true,
                        summary ? all.keys : keys(topic),
                        all.accounts,
                        all.plain,
                        all.keyless.orElse(0L));
        return summary || done.keys.active.isEmpty()
                ? done
                : done.with(new SearchUpkeep(topic.neighbours().search()).countPlain());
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

    private static Optional<Finding> examine(EncryptionTopic topic, DirectoryEntry account) {
        if (topic.lostKeys().lacksKey(account.account())) {
            String advice =
                    "its data key is missing, and its mail waits: run 'culver encryption recover-key', or 'culver site erase' if it was shredded";
            return Optional.of(new Finding(true, AccountNote.of(account, advice)));
        }
        return plainData(topic.rows().find(account.account()))
                .map(it -> new Finding(false, AccountNote.of(account, it)));
    }

    private static Optional<String> plainData(Optional<DataKey> key) {
        if (key.isEmpty()) {
            return Optional.of("has no data key; run 'culver encryption enable'");
        }
        return key.filter(DataKey::hasPlainData)
                .map(it ->
                        "plain data from before " + it.usedFrom().truncatedTo(ChronoUnit.SECONDS));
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
        result.indexes.ifPresent(it -> it.print(out));
        result.keyless
                .filter(it -> it > 0)
                .ifPresent(it -> out.failure("accounts without their data keys: " + it));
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
