package io.culver.mailbox.store.encryption;

import io.culver.accounts.store.AccountStore;
import io.culver.accounts.store.DirectorySlice;
import io.culver.accounts.store.Registry.Row;
import io.culver.mailbox.store.AccountRows;
import io.culver.mailbox.store.CoreSections;
import io.culver.mailbox.store.KeyChain;
import io.culver.model.AccountId;
import io.culver.model.Cause;
import io.culver.storage.codec.SealingKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Converts rows below the guard of a standby, as their plain values stay the same.
 *
 * @param hasLog whether anything is left of an account
 */
record EncryptedRows(
        AccountStore stored,
        AccountCipher accounts,
        EncryptedRegistry registry,
        Predicate<AccountId> hasLog)
        implements AccountRows {
    private RowCipher cipher() {
        return registry.cipher();
    }

    private NameKeys nameKeys() {
        return registry.hidden().keys();
    }

    @Override
    public Optional<Conversion> beginConversion() {
        return cipher().finalization().read()
                ? nameKeys().keys().chain().map(Walk::new)
                : Optional.empty();
    }

    @Override
    public void mendHiddenNames(Runnable adding) {
        List<NameKeys.Stored> lost =
                nameKeys().all().stream().filter(it -> it.key().isEmpty()).toList();
        if (!lost.isEmpty()) {
            adding.run();
            lost.forEach(it -> registry.stored().delete(it.row()));
        }
    }

    private final class Walk implements Conversion {
        private final KeyChain chain;
        private final List<NameKeys.Stored> keys = nameKeys().all();
        private final Optional<NameKeys.Stored> present;

        Walk(KeyChain chain) {
            this.chain = chain;
            present = NameKeys.lastOf(chain.active(), keys);
        }

        @Override
        public void ofAccount(AccountId account) {
            Cause.MISSING_KEY.skips(() -> stored.convert(account, accounts));
        }

        @Override
        public List<Runnable> ofRegistry(DirectorySlice first, DirectorySlice last) {
            Optional<SealingKey> key = present.flatMap(NameKeys.Stored::key);
            List<Runnable> steps = new ArrayList<>();
            registry.stored()
                    .forEach(
                            first,
                            last,
                            row -> {
                                if (CoreSections.HIDDEN.has(row.section())
                                        || cipher().hidesNames(row.section())) {
                                    steps.add(() -> convertName(row, key));
                                } else if (cipher().isOutdated(row, chain.active())) {
                                    steps.add(() -> convertValue(row));
                                }
                            });
            return steps;
        }

        /** An erasure without the account's key could not find its names, so they go here. */
        private void convertName(Row row, Optional<SealingKey> key) {
            registry.hidden()
                    .convert(row, key, it -> cipher().accountOf(it).filter(hasLog).isPresent());
        }

        /** Whoever changes the row meanwhile encrypts it, too. */
        private void convertValue(Row row) {
            Optional<Row> next =
                    Cause.MISSING_KEY.otherwise(() -> cipher().converted(row), Optional.empty());
            var _ = next.isPresent() && registry.stored().replace(row, next.get().value());
        }

        /** Lost keys stay until their names have been added again. */
        @Override
        public void end() {
            keys.stream()
                    .filter(it -> it.key().isPresent() && it.age() < chain.keys().size() - 1)
                    .forEach(it -> registry.stored().delete(it.row()));
        }
    }
}
