package io.culver.node.admin.encryption;

import io.culver.accounts.store.Registry;
import io.culver.mailbox.MailboxService;
import io.culver.mailbox.peer.StoreCopy;
import io.culver.mailbox.round.Round;
import io.culver.mailbox.store.Encryption;
import io.culver.mailbox.store.KeyChain;
import io.culver.mailbox.store.encryption.KeyRows;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Release;
import io.culver.model.time.Clocks;
import io.culver.model.time.SteadyClock;
import io.culver.node.admin.lastbackup.LastBackup;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Commands;
import io.culver.node.frame.api.PassingSection;
import io.culver.node.frame.api.Repetition;
import io.culver.node.frame.api.Topic;
import io.culver.proto.routing.Nodes;
import io.culver.storage.Disk;
import io.culver.storage.FileScrub;
import io.culver.storage.codec.MasterKeys;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Encryption at rest, and the watch over its keys. Thread-safe. ADR 0115 */
public final class EncryptionTopic implements Topic {
    public static final Commands<EncryptionTopic> COMMANDS =
            new Commands<>(
                    List.of(
                            EnableEncryption.class,
                            ListLostKeys.class,
                            RecoverKey.class,
                            RetireKey.class,
                            RotateKeys.class,
                            ShowEncryption.class),
                    Map.of("encryption", "Encrypts the stored mail, and rotates its master keys."));

    private static final Logger log = LoggerFactory.getLogger(EncryptionTopic.class);

    /**
     * What it needs of other topics.
     *
     * @param openMatters the names of the matters of legal holds
     * @param allowsPlain whether the operator has declared that the store may be plain
     */
    public record Neighbours(
            BooleanSupplier hasPlainStandby,
            Supplier<List<String>> openMatters,
            Supplier<Stream<PassingSection>> passing,
            Nodes search,
            boolean allowsPlain,
            BooleanSupplier isStandby) {}

    private final MailboxService core;
    private final Neighbours neighbours;
    private final KeyRows rows;
    private final LostKeys lostKeys;
    private final DueEncryption due;
    private final MultiGauge gauge;
    private volatile List<String> missing = List.of();

    public EncryptionTopic(MailboxService core, Neighbours neighbours) {
        this.core = core;
        this.neighbours = neighbours;
        due =
                new DueEncryption(
                        registry(),
                        core.mail().store().hasMasterKeys(),
                        neighbours.allowsPlain(),
                        neighbours.isStandby());
        due.register(core.node().meters());
        MasterKeys masters =
                core.mail()
                        .store()
                        .encryption()
                        .map(Encryption::masterKeys)
                        .orElse(MasterKeys.NONE);
        rows = new KeyRows(registry(), masters, new SecureRandom());
        lostKeys = new LostKeys(core.mail().store(), core.accounts().store().directory(), rows);
        gauge = MultiGauge.builder("culver_missing_encryption_key").register(core.node().meters());
    }

    /** The lists and counts of the commands include accounts that only a legal hold keeps. */
    static EncryptionTopic ofOperator(Call<EncryptionTopic> on) {
        if (!on.caller().isOperator()) {
            throw KeyChecks.refusal(
                    "only the operator may run this command, on a machine with a mailbox node");
        }
        return on.topic();
    }

    private Registry registry() {
        return core.accounts().store().registry();
    }

    Encryption layer() {
        return core.mail().store().encryption().orElseThrow();
    }

    KeyRows rows() {
        return rows;
    }

    LostKeys lostKeys() {
        return lostKeys;
    }

    public DueEncryption due() {
        return due;
    }

    Neighbours neighbours() {

        return neighbours;
    }

    StoreCopy copy() {
        return core.copy();
    }

    KeyChecks checks() {
        return new KeyChecks(rows, core.node().peers());
    }

    DependentRows dependentRows() {
        boolean isFinalized = !core.mail().store().marks().release().isBefore(Release.V0_8);
        return new DependentRows(
                layer().passing(), neighbours.passing().get().toList(), isFinalized);
    }

    Disk disk() {
        return core.mail().store().disk();
    }

    Walks walks() {
        return new Walks(core.accounts().store().directory(), rows);
    }

    /** Encrypts plain rows, and gives the index of people the active key. Can be repeated. */
    void convertRows(Runnable afterBatch) {
        layer().accountRows()
                .beginConversion()
                .ifPresent(it -> {
                    walks().convert(it, afterBatch);
                    scrubReplacedRows();
                });
    }

    /** The next backup would copy the plain rows with the files. */
    private void scrubReplacedRows() {
        try {
            disk().scrub().ifPresent(FileScrub::runOnRegistry);
        } catch (MailException failure) {
            log.atWarn()
                    .addKeyValue("reason", failure.getMessage())
                    .log("Replaced rows stay in the store's files until the next scrub");
        }
    }

    Instant now() {
        return core.node().clock().instant().truncatedTo(ChronoUnit.MILLIS);
    }

    SteadyClock steady() {
        return Clocks.steady(core.node().clock());
    }

    Optional<Instant> lastBackup() {
        return LastBackup.anywhere(registry(), core.node().clock().instant())
                .map(LastBackup::begun);
    }

    KeyChain requireChain() {
        return rows.chain()
                .orElseThrow(() ->
                        KeyChecks.refusal(
                                "the store is not encrypted: run 'culver encryption enable'"));
    }

    /** Whether the account has a log, an unfinished operation or a legal hold. */
    boolean needsKey(AccountId account) {
        return account.equals(Encryption.INSTALLATION)
                || core.mail().store().accountLog().head(account).isPresent()
                || core.accounts().accounts().intents().find(account).isPresent()
                || isHeld(account);
    }

    boolean isHeld(AccountId account) {
        return core.mail().owners().guard().keeps(account);
    }

    /** What a restored store must repeat of the rotations that led to this chain. */
    public List<Repetition> laterRotation(KeyChain later, Runnable alive) {
        return LaterRotation.plan(this, later, alive);
    }

    /** The keys that this node lacks, in words. Never blocks. */
    public List<String> missing() {
        return missing;
    }

    @Override
    public List<Round> rounds() {
        return List.of(
                Round.every(Duration.ofSeconds(30), "master-keys", _ -> check()).urgent(),
                lostKeys.round(this::check));
    }

    /** Also names a key that only the file has lost, as the node would not start again. */
    synchronized void check() {
        if (!rows.masters().isEmpty()) {
            lostKeys.checkKeysInUse();
        }
        due.check();
        Set<String> now =
                new TreeSet<>(
                        core.mail()
                                .store()
                                .encryption()
                                .map(Encryption::missingKeys)
                                .orElse(List.of()));
        List<String> present = rows.masters().inFile();
        List<String> lacking =
                keysInUse().stream()
                        .filter(it -> !present.contains(it))
                        .map(it -> MasterKeys.SETTING + " " + it)
                        .toList();
        if (!missing.containsAll(lacking)) {
            log.atError()
                    .addKeyValue("keys", String.join(", ", lacking))
                    .addKeyValue("cause", rows.masters().fault().orElse("no line has it"))
                    .log("The file of master keys lacks a key that is in use");
        }
        now.addAll(lacking);
        missing = List.copyOf(now);
        gauge.register(
                now.stream()
                        .<MultiGauge.Row<?>>map(it -> MultiGauge.Row.of(Tags.of("key", it), 1))
                        .toList());
    }

    private List<String> keysInUse() {
        try {
            return rows.chain().map(KeyChain::needed).orElse(List.of());
        } catch (MailException failure) {
            failure.rethrowUnless(MailError.CORRUPTION);
            return List.of("unknown");
        }
    }
}
