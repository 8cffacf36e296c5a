package io.culver.node.admin.keys;

import io.culver.accounts.credential.SealedCredentials;
import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.AccountStore;
import io.culver.accounts.store.Registry;
import io.culver.mailbox.MailboxService;
import io.culver.mailbox.round.Round;
import io.culver.model.AccountId;
import io.culver.model.Cause;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.frame.api.Commands;
import io.culver.node.frame.api.Topic;
import io.culver.storage.codec.SealingKeys;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares the node's keys with the {@link KeyRecord}. A node that lacks one still serves what it
 * can. Thread-safe.
 */
public final class KeyTopic implements Topic {
    public static final Commands<KeyTopic> COMMANDS =
            new Commands<>(List.of(ForgetKey.class), Map.of());

    /** In place of a fingerprint, for a key that an earlier version has used. */
    static final String UNKNOWN = "unknown";

    private static final Logger log = LoggerFactory.getLogger(KeyTopic.class);

    /** Accounts on which the keys are tried while the record is not complete. */
    private static final int SAMPLE = 100;

    private final Registry registry;
    private final AccountDirectory directory;
    private final List<KeyFile> files;
    private volatile List<String> missing = List.of();

    /** The lines for the files that have failed on the sample; absent before it is taken. */
    private volatile Optional<List<String>> failed = Optional.empty();

    private KeyTopic(AccountStore store, List<KeyFile> files) {
        registry = store.registry();
        directory = store.directory();
        this.files = files;
    }

    public static KeyTopic of(MailboxService core, Optional<KeyFile> ofBuckets) {
        SealingKeys keys = core.secrets().keys();
        var credentials = new SealedCredentials(core.mail().store().accounts().credentials(), keys);
        var own =
                new KeyFile(
                        KeyFile.CREDENTIALS,
                        keys,
                        it -> Cause.MISSING_KEY.otherwise(() -> credentials.lacksKey(it), false));
        return new KeyTopic(
                core.accounts().store(),
                Stream.concat(Stream.of(own), ofBuckets.stream()).toList());
    }

    /** The setting and the fingerprint of each key that this node lacks. Never blocks. */
    public List<String> missing() {
        return missing;
    }

    /** So that the node's first verdict is right. */
    @Override
    public void start() {
        try {
            compare(KeyRecord.read(registry));
        } catch (MailException _) {
            // The round tries again.
        }
    }

    @Override
    public List<Round> rounds() {
        return List.of(Round.every(Duration.ofMinutes(1), "keys", _ -> check()).urgent());
    }

    private void check() {
        KeyRecord stored = KeyRecord.read(registry);
        boolean isComplete = stored.lines().contains(KeyRecord.COMPLETE);
        if (!isComplete && failed.isEmpty()) {
            failed = Optional.of(tryOnSample());
        }
        compare(stored);
        // Wrong keys are not recorded here, so that all is well again with the right file.
        Set<String> own = missing.isEmpty() ? ownLines(isComplete) : Set.of();
        if (!stored.lines().containsAll(own)) {
            KeyRecord.update(registry, it -> it.addAll(own));
        }
    }

    private List<String> tryOnSample() {
        List<AccountId> accounts =
                directory.page(Optional.empty(), SAMPLE).entries().stream()
                        .map(it -> it.entry().account())
                        .toList();
        return files.stream()
                .filter(it -> accounts.stream().anyMatch(account -> lacksKey(it, account)))
                .map(it -> KeyRecord.line(it.setting(), UNKNOWN))
                .toList();
    }

    /** A missing data key hides which other keys an account needs. */
    private static boolean lacksKey(KeyFile file, AccountId account) {
        return Cause.MISSING_KEY.otherwise(() -> file.lacksKey().test(account), false);
    }

    /** Only the first key encrypts now, but an earlier version may have used any. */
    private Set<String> ownLines(boolean isComplete) {
        Set<String> lines = new HashSet<>();
        for (KeyFile file : files) {
            file.keys().fingerprints().stream()
                    .limit(isComplete ? 1 : Long.MAX_VALUE)
                    .forEach(it -> lines.add(KeyRecord.line(file.setting(), it)));
        }
        if (!lines.isEmpty()) {
            lines.add(KeyRecord.COMPLETE);
        }
        return lines;
    }

    private void compare(KeyRecord stored) {
        List<String> now = new ArrayList<>();
        files.forEach(it -> now.addAll(stored.missing(it.setting(), it.keys())));
        if (!stored.lines().contains(KeyRecord.COMPLETE)) {
            failed.ifPresent(now::addAll);
        }
        if (!missing.containsAll(now)) {
            log.atError()
                    .addKeyValue("keys", String.join(", ", now))
                    .log("The store needs keys that this node lacks");
        }
        missing = List.copyOf(now);
    }

    /** Returns whether the store has needed the key. */
    boolean forget(String fingerprint) {
        List<String> lines =
                files.stream().map(it -> KeyRecord.line(it.setting(), fingerprint)).toList();
        for (KeyFile file : files) {
            if (file.keys().fingerprints().indexOf(fingerprint) == 0) {
                throw new MailException(
                        MailError.CANNOT,
                        "this is the first key of %s, which encrypts all new data"
                                .formatted(file.setting()));
            }
        }
        KeyRecord before = KeyRecord.read(registry);
        boolean givesUpUnknown =
                fingerprint.equals(UNKNOWN) && !Collections.disjoint(lines, missing);
        KeyRecord after =
                KeyRecord.update(
                        registry,
                        it -> {
                            lines.forEach(it::remove);
                            if (givesUpUnknown) {
                                it.add(KeyRecord.COMPLETE);
                            }
                        });
        compare(after);
        return !after.equals(before);
    }
}
