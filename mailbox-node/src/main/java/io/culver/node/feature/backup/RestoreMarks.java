package io.culver.node.feature.backup;

import io.culver.accounts.store.Registry;
import io.culver.mailbox.store.CoreSections;
import io.culver.mailbox.store.Head;
import io.culver.model.AccountId;
import io.culver.node.frame.api.Table;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** What the registry records of a restore whose accounts are not all renewed yet. */
public final class RestoreMarks {
    private static final String RESTORE = "restore";

    /**
     * The row of the store.
     *
     * @param begun when the backup began
     * @param formerHome present if the store has only moved from that datacenter
     */
    public record Restore(String id, Instant begun, Optional<String> formerHome) {
        public Restore(String id, Instant begun) {
            this(id, begun, Optional.empty());
        }
    }

    /**
     * The row of an account. It is written before the account is changed.
     *
     * @param loaded the end of its log in the backup: it is renewed once the log ends later
     * @param damage why it stays as it was loaded
     */
    public record Mark(String restore, long loaded, Optional<String> damage) {
        boolean awaitsRenewal(Head head) {
            return damage.isEmpty() && head.seq().value() <= loaded;
        }
    }

    private final Registry registry;
    private final Table<Restore> restores;

    RestoreMarks(Registry registry) {
        this.registry = registry;
        restores = new Table<>(registry, CoreSections.STORE.at(), Restore.class);
    }

    Optional<Restore> restore() {
        return restores.find(RESTORE);
    }

    /**
     * The backup may itself be of a store in which logs were not cut yet, so the earlier time
     * holds.
     */
    Restore begin(Instant begun, RandomGenerator random) {
        String id = HexFormat.of().toHexDigits(random.nextLong());
        restores.deleteIfDamaged(RESTORE);
        return restores.update(
                        RESTORE,
                        row ->
                                Optional.of(
                                        new Restore(
                                                id,
                                                row.map(Restore::begun)
                                                        .filter(begun::isAfter)
                                                        .orElse(begun))))
                .orElseThrow();
    }

    /**
     * Nodes that start together share one row. Any other unfinished row has accounts that need a
     * new life, whatever the former datacenter has.
     */
    void beginMove(String formerHome, Instant now, RandomGenerator random) {
        var move =
                new Restore(
                        HexFormat.of().toHexDigits(random.nextLong()),
                        now,
                        Optional.of(formerHome));
        restores.deleteIfDamaged(RESTORE);
        Restore stored =
                restores.update(RESTORE, row -> row.or(() -> Optional.of(move))).orElseThrow();
        if (!stored.formerHome().equals(move.formerHome())) {
            var _ = begin(now, random);
        }
    }

    void end() {
        restores.delete(RESTORE);
    }

    Optional<Mark> find(AccountId account, Restore restore) {
        return table(account)
                .find(account.toString())
                .filter(it -> it.restore().equals(restore.id()));
    }

    /** Returns the first mark that the account got in this restore. */
    Mark addIfAbsent(AccountId account, Restore restore, long loaded) {
        var mark = new Mark(restore.id(), loaded, Optional.empty());
        return table(account)
                .update(
                        account.toString(),
                        row ->
                                row.filter(it -> it.restore().equals(restore.id()))
                                        .or(() -> Optional.of(mark)))
                .orElseThrow();
    }

    void put(AccountId account, Mark mark) {
        table(account).deleteIfDamaged(account.toString());
        table(account).put(account.toString(), mark);
    }

    private Table<Mark> table(AccountId account) {
        return new Table<>(registry, BackupSections.RESTORED.of(account), Mark.class);
    }
}
