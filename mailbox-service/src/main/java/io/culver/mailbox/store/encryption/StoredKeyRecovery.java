package io.culver.mailbox.store.encryption;

import io.culver.accounts.store.AccountStore;
import io.culver.accounts.store.Registry;
import io.culver.mailbox.store.AccountLog;
import io.culver.mailbox.store.DataKey;
import io.culver.mailbox.store.Encryption;
import io.culver.mailbox.store.KeyChain;
import io.culver.mailbox.store.KeyRecovery;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.encryption.KeyTrial.Fit;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.storage.codec.SealingKey;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Works on the ports below the layer, so it needs no key that is missing. */
final class StoredKeyRecovery implements KeyRecovery {
    private final EncryptionConfig config;
    private final AccountLog logs;
    private final KeyRows rows;
    private final KeyTrial trial;

    StoredKeyRecovery(EncryptionConfig config, Store stored, AccountStore accounts) {
        this.config = config;
        logs = stored.accountLog();
        rows = new KeyRows(accounts.registry(), config.keys(), config.random());
        trial = new KeyTrial(stored, accounts, config.sections());
    }

    @Override
    public boolean isLost(AccountId account) {
        if (!exists(account)) {
            return false;
        }
        Optional<Registry.Row> row = rows.row(account);
        Optional<Octets> key = row.flatMap(it -> KeyRows.sound(account, it)).flatMap(rows::open);
        boolean needsNoProof = row.isPresent() || account.equals(Encryption.INSTALLATION);
        return (key.isEmpty() && needsNoProof) || fit(account, key) == Fit.WRONG;
    }

    @Override
    public boolean isNeeded(AccountId owner) {
        return fit(owner, Optional.empty()) == Fit.WRONG;
    }

    private boolean exists(AccountId account) {
        try {
            return account.equals(Encryption.INSTALLATION) || logs.head(account).isPresent();
        } catch (MailException failure) {
            failure.rethrowUnless(MailError.CORRUPTION);
            return true;
        }
    }

    private Fit fit(AccountId account, Optional<Octets> key) {
        return trial.of(account, key.map(it -> new SealingKey(it.shared())));
    }

    @Override
    public Outcome recover(DataKey offered, Octets key) {
        AccountId account = offered.account();
        while (exists(account)) {
            Optional<Registry.Row> row = rows.row(account);
            Optional<DataKey> present = row.flatMap(it -> KeyRows.sound(account, it));
            Optional<Octets> opened = present.flatMap(rows::open);
            Fit own = fit(account, opened);
            if (opened.isPresent() && (own == Fit.RIGHT || own == Fit.UNUSED)) {
                return Outcome.NEEDLESS;
            }
            Fit fit = fit(account, Optional.of(key));
            if (fit == Fit.WRONG) {
                return Outcome.WRONG;
            }
            if (fit == Fit.UNPROVEN || (fit == Fit.UNUSED && present.isPresent())) {
                return opened.isPresent() ? Outcome.NEEDLESS : Outcome.UNPROVEN;
            }
            String master = rows.chain().orElseThrow().active();
            var stored =
                    new DataKey(
                            account,
                            Map.of(master, rows.encrypt(account, key, master)),
                            offered.usedFrom(),
                            offered.hasPlainData() || fit == Fit.UNUSED,
                            Optional.empty(),
                            offered.replacesLost());
            if (rows.exchange(account, row, Optional.of(stored))) {
                // A rotation may have begun since, and passed this row.
                rows.change(account, it -> rows.rotated(it, rows.chain().orElseThrow()));
                return Outcome.TAKEN;
            }
        }
        return Outcome.ERASED;
    }

    @Override
    public void take(AccountId account, Optional<DataKey> later, KeyChain chain) {
        Optional<Registry.Row> row = rows.row(account);
        Optional<DataKey> own = row.flatMap(it -> KeyRows.sound(account, it));
        Predicate<DataKey> isCurrent =
                it -> chain.needed().stream().anyMatch(it.forms()::containsKey);
        // A rotation leaves out the keys of erased accounts, which must not return.
        Optional<DataKey> next =
                Stream.concat(
                                own.filter(isCurrent).stream(),
                                later
                                        .filter(isCurrent.or(it -> it.unusedSince().isEmpty()))
                                        .stream())
                        .flatMap(it -> fitted(it, own).stream())
                        .findFirst()
                        .map(it -> rows.rotated(it, chain));
        if (!rows.exchange(account, row, next)) {
            throw new MailException(
                    MailError.UNAVAILABLE,
                    "The data key of account " + account + " has changed meanwhile");
        }
    }

    /** The key with the marks that this store's data calls for; absent if it is another one. */
    private Optional<DataKey> fitted(DataKey key, Optional<DataKey> own) {
        AccountId account = key.account();
        Optional<Octets> opened = rows.open(key);
        if (opened.isEmpty()) {
            return Optional.empty();
        }
        if (!exists(account)) {
            return Optional.of(
                    key.withUnusedSince(
                            key.unusedSince().or(() -> Optional.of(config.clock().instant()))));
        }
        Fit fit = fit(account, opened);
        boolean hasPlainData =
                own.map(DataKey::hasPlainData).orElse(key.hasPlainData() || fit == Fit.UNUSED);
        return Optional.of(
                        new DataKey(
                                account,
                                key.forms(),
                                key.usedFrom(),
                                hasPlainData,
                                Optional.empty(),
                                key.replacesLost()))
                .filter(_ -> fit != Fit.WRONG);
    }
}
