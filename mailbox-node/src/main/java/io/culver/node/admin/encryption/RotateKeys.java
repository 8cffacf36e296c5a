package io.culver.node.admin.encryption;

import io.culver.mailbox.store.DataKey;
import io.culver.mailbox.store.KeyChain;
import io.culver.model.AccountId;
import io.culver.model.Cause;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import io.culver.storage.codec.MasterKeys;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** Each data key keeps its earlier forms, so a backup that is taken meanwhile is whole. */
@Description(
        name = "encryption rotate",
        audit = "rotate-master-key",
        right = Right.SYSTEM,
        task = true,
        reportsProgress = true,
        atStandby = true,
        text = {
            "Makes the first key of culver.mailbox.master-keys the active one, and encrypts the keys of all accounts with it.",
            "It leaves out accounts that were erased more than seven days ago. Run it again if it is interrupted."
        })
public record RotateKeys(
        @Argument(option = "--safe-copy", label = "FILE", text = SafeCopy.HELP) SafeCopy safeCopy)
        implements Operation.WithProgress<EncryptionTopic, RotateKeys.Rotated> {
    /**
     * Far longer than any node caches a key, or than a lost race can leave a live account's key
     * marked.
     */
    static final Duration UNUSED = Duration.ofDays(7);

    /**
     * The progress, or the result.
     *
     * @param wasActive whether an earlier rotation to this key had ended
     * @param rotated the data keys that the active master key opens
     * @param skipped those of erased accounts
     * @param failed those that no configured master key opens
     * @param notes about keys that have failed or are damaged, each reported once
     */
    public record Rotated(
            boolean isDone,
            String key,
            boolean wasActive,
            long rotated,
            long skipped,
            long failed,
            List<AccountNote> notes) {
        private Rotated plus(List<Outcome> batch) {
            return new Rotated(
                    false,
                    key,
                    wasActive,
                    rotated + count(batch, Kind.ROTATED),
                    skipped + count(batch, Kind.SKIPPED),
                    failed + count(batch, Kind.FAILED),
                    batch.stream().flatMap(it -> it.note.stream()).toList());
        }

        private static long count(List<Outcome> batch, Kind kind) {
            return batch.stream().filter(it -> it.kind == kind).count();
        }
    }

    private enum Kind {
        ROTATED,
        SKIPPED,
        FAILED,
        DAMAGED
    }

    private record Outcome(Kind kind, Optional<AccountNote> note) {}

    @Override
    public boolean carriesHolds() {
        return true;
    }

    @Override
    public void checkEarly(Call<EncryptionTopic> on) {
        var _ = checkedKey(EncryptionTopic.ofOperator(on));
    }

    private String checkedKey(EncryptionTopic topic) {
        KeyChain chain = topic.requireChain();
        if (topic.copy().since().isPresent()) {
            throw KeyChecks.refusal(
                    "this store is a copy of a backup: rotate at the original, or run 'culver cluster adopt' first");
        }
        KeyChecks checks = topic.checks();
        String key = checks.firstKey();
        List<String> needed = next(chain, key).needed();
        checks.requireOnAllNodes(needed);
        checks.requireInSafeCopy(needed, safeCopy);
        return key;
    }

    private static KeyChain next(KeyChain chain, String key) {
        if (chain.active().equals(key)) {
            return chain;
        }
        if (chain.keys().contains(key) || chain.retired().contains(key)) {
            throw KeyChecks.refusal(
                    "the first key of %s is %s, which was active before: put a new key first",
                    MasterKeys.SETTING, key);
        }
        return chain.activating(key);
    }

    @Override
    public Rotated run(Call<EncryptionTopic> on, Consumer<Rotated> progress) {
        EncryptionTopic topic = EncryptionTopic.ofOperator(on);
        return rotateTo(topic, checkedKey(topic), progress);
    }

    static Rotated rotateTo(EncryptionTopic topic, String key, Consumer<Rotated> progress) {
        KeyChain chain = topic.rows().changeChain(it -> next(it, key));
        boolean wasActive = chain.rotated().isPresent();
        var sums = new AtomicReference<>(new Rotated(false, key, wasActive, 0, 0, 0, List.of()));
        topic.walks()
                .keys(
                        (account, _) -> tryRotating(topic, account, chain),
                        batch -> {
                            requireActive(topic, key);
                            progress.accept(sums.updateAndGet(it -> it.plus(batch)));
                        });
        Rotated all = sums.get();
        var walked =
                new Rotated(false, key, wasActive, all.rotated, all.skipped, all.failed, List.of());
        topic.convertRows(() -> progress.accept(walked));
        if (all.failed == 0) {
            // A backup that began before the last conversion needs an older key.
            boolean hasConverted = topic.dependentRows().convert(chain);
            topic.rows()
                    .changeChain(it ->
                            it.active().equals(key) && (it.rotated().isEmpty() || hasConverted)
                                    ? it.rotatedAt(topic.now())
                                    : it);
        }
        return new Rotated(true, key, wasActive, all.rotated, all.skipped, all.failed, List.of());
    }

    /** An overtaken rotation would go on adding forms for a key that may be retired by now. */
    private static void requireActive(EncryptionTopic topic, String key) {
        if (!topic.requireChain().active().equals(key)) {
            throw KeyChecks.refusal(
                    "a later rotation has replaced master key %s: if that key is retired already, run 'culver encryption retire %s' again",
                    key, key);
        }
    }

    private static Outcome tryRotating(EncryptionTopic topic, AccountId account, KeyChain chain) {
        try {
            return new Outcome(
                    rotate(topic, account, chain) ? Kind.ROTATED : Kind.SKIPPED, Optional.empty());
        } catch (MailException failure) {
            if (failure.has(Cause.MISSING_KEY)) {
                return new Outcome(
                        Kind.FAILED,
                        Optional.of(AccountNote.of(account, String.valueOf(failure.getMessage()))));
            }
            failure.rethrowUnless(MailError.CORRUPTION);
            // No master key could open it, so it must not keep the rotation from ending.
            return new Outcome(
                    Kind.DAMAGED, Optional.of(AccountNote.of(account, "its data key is damaged")));
        }
    }

    /** Also puts the mark of an erased account right, which a crash may have left unwritten. */
    private static boolean rotate(EncryptionTopic topic, AccountId account, KeyChain chain) {
        boolean isNeeded = topic.needsKey(account);
        Instant now = topic.now();
        UnaryOperator<DataKey> change =
                key -> {
                    DataKey marked =
                            key.withUnusedSince(
                                    isNeeded
                                            ? Optional.empty()
                                            : key.unusedSince().or(() -> Optional.of(now)));
                    // A creation that broke off can leave a key that only retired ones open.
                    boolean isVoid = chain.retired().containsAll(key.forms().keySet());
                    return marked.unusedSince()
                                    .filter(it -> isVoid || topic.steady().isOlder(it, UNUSED))
                                    .isPresent()
                            ? marked
                            : topic.rows().rotated(marked, chain);
                };
        return topic.rows()
                .change(account, change)
                .filter(it -> it.forms().containsKey(chain.active()))
                .isPresent();
    }

    @Override
    public void print(Rotated result, Output out) {
        result.notes.forEach(it -> out.failure(it.line()));
        if (!result.isDone) {
            out.progress("data keys so far: " + result.rotated);
        } else if (result.failed > 0) {
            out.failure(
                    "the rotation has not ended: add the missing master keys, and run it again");
        } else {
            out.line(
                    "master key %s is active, and opens %s data keys; those of %s erased accounts were left out",
                    result.key, result.rotated, result.skipped);
            if (result.wasActive) {
                out.note(
                        "warning: that key was active already; for a new one, wait until 'culver encryption status' shows it first in the file");
            } else {
                out.line(
                        "take a backup, and then run 'culver encryption retire' for each older key");
            }
        }
    }
}
