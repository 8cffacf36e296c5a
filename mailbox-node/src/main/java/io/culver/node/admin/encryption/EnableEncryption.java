package io.culver.node.admin.encryption;

import io.culver.accounts.store.DirectoryEntry;
import io.culver.mailbox.store.Encryption;
import io.culver.mailbox.store.KeyChain;
import io.culver.mailbox.store.encryption.KeyRows;
import io.culver.model.Cause;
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
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Encrypts what is written from now on, and the existing rows that are not mail. */
@Description(
        name = "encryption enable",
        audit = "enable-encryption",
        right = Right.SYSTEM,
        task = true,
        reportsProgress = true,
        atStandby = true,
        text = {
            "Encrypts all mail that is stored from now on, with the first key of culver.mailbox.master-keys. If that key is lost, so is the mail.",
            "It cannot be undone. Run it again if it is interrupted."
        })
public record EnableEncryption(
        @Argument(option = "--safe-copy", label = "FILE", text = SafeCopy.HELP) SafeCopy safeCopy,
        @Argument(
                        option = "--allow-plain",
                        text = "Also if this site has a standby that is not encrypted.")
                boolean allowPlain)
        implements Operation.WithProgress<EncryptionTopic, EnableEncryption.Enabled> {
    /**
     * The progress, or the result.
     *
     * @param added the accounts that have got a key
     * @param usedFrom when the last of these keys begins to be used
     * @param failed the accounts that could not get one
     * @param notes about such accounts, each reported once
     */
    public record Enabled(
            boolean isDone,
            String key,
            long accounts,
            long added,
            Optional<Instant> usedFrom,
            long failed,
            List<AccountNote> notes) {
        private Enabled plus(List<Outcome> batch) {
            List<Instant> times = batch.stream().flatMap(it -> it.usedFrom.stream()).toList();
            List<AccountNote> failures = batch.stream().flatMap(it -> it.failure.stream()).toList();
            Optional<Instant> last =
                    Stream.concat(usedFrom.stream(), times.stream()).max(Comparator.naturalOrder());
            return new Enabled(
                    false,
                    key,
                    accounts + batch.size(),
                    added + times.size(),
                    last,
                    failed + failures.size(),
                    failures);
        }
    }

    private record Outcome(Optional<Instant> usedFrom, Optional<AccountNote> failure) {}

    @Override
    public boolean carriesHolds() {
        return true;
    }

    @Override
    public void checkEarly(Call<EncryptionTopic> on) {
        var _ = checked(EncryptionTopic.ofOperator(on));
    }

    /** The chain that the store has, or is to get. */
    private KeyChain checked(EncryptionTopic topic) {
        KeyChecks checks = topic.checks();
        KeyChain chain = storedOrNew(topic, checks.firstKey());
        checks.requireOnAllNodes(chain.needed());
        checks.requireInSafeCopy(chain.needed(), safeCopy);
        if (!allowPlain && topic.neighbours().hasPlainStandby().getAsBoolean()) {
            throw KeyChecks.refusal(
                    "the standby is not encrypted, and gets all mail: enable encryption there first, or give --allow-plain");
        }
        return chain;
    }

    /**
     * Of a damaged chain, nobody knows how far its last rotation has got. So all keys of the file
     * count as needed.
     */
    private static KeyChain storedOrNew(EncryptionTopic topic, String first) {
        try {
            return topic.rows().chain().orElseGet(() -> KeyChain.of(first, topic.now()));
        } catch (MailException failure) {
            failure.rethrowUnless(MailError.CORRUPTION);
            return new KeyChain(
                    topic.rows().masters().inFile().reversed(), 0, Optional.empty(), List.of());
        }
    }

    @Override
    public Enabled run(Call<EncryptionTopic> on, Consumer<Enabled> progress) {
        EncryptionTopic topic = EncryptionTopic.ofOperator(on);
        KeyChain wanted = checked(topic);
        boolean isFirst =
                topic.rows().registry().find(KeyRows.CHAIN_SECTION, KeyRows.CHAIN).isEmpty();
        topic.layer().mark();
        DueEncryption.mark(topic.rows().registry());
        KeyChain chain = topic.rows().begin(wanted);
        topic.due().check();
        if (!isFirst) {
            topic.lostKeys().requireNoneOfInstallationLost();
        }
        var _ = topic.layer().addKey(Encryption.INSTALLATION, chain);

        var sums =
                new AtomicReference<>(
                        new Enabled(false, chain.active(), 0, 0, Optional.empty(), 0, List.of()));
        topic.walks()
                .accounts(
                        it -> addKey(topic, it, chain, isFirst),
                        batch -> progress.accept(sums.updateAndGet(it -> it.plus(batch))));
        DueEncryption.unmark(topic.rows().registry());
        topic.check(); // an interrupted run may have left the installation without its key
        Enabled all = sums.get().plus(List.of());
        topic.convertRows(() -> progress.accept(all));
        return new Enabled(
                true, all.key, all.accounts, all.added, all.usedFrom, all.failed, List.of());
    }

    private static Outcome addKey(
            EncryptionTopic topic, DirectoryEntry account, KeyChain chain, boolean isFirst) {
        try {
            if (!isFirst && topic.lostKeys().lacksKey(account.account())) {
                throw Cause.MISSING_KEY.refusal();
            }
            return new Outcome(topic.layer().addKey(account.account(), chain), Optional.empty());
        } catch (MailException failure) {
            if (!failure.has(Cause.MISSING_KEY)) {
                throw failure;
            }
            return new Outcome(
                    Optional.empty(),
                    Optional.of(
                            AccountNote.of(
                                    account,
                                    "its data key is lost or damaged, and was not replaced: run 'culver encryption recover-key'")));
        }
    }

    @Override
    public void print(Enabled result, Output out) {
        result.notes.forEach(it -> out.failure(it.line()));
        if (!result.isDone) {
            out.progress("accounts so far: " + result.accounts);
            return;
        }
        out.line("the store is encrypted with master key %s", result.key);
        result.usedFrom.ifPresent(it ->
                out.line(
                        "new mail of %s existing accounts is encrypted from %s on; what they have until then stays plain",
                        result.added, it.truncatedTo(ChronoUnit.SECONDS)));
        if (result.failed > 0) {
            out.fails();
        }
    }
}
