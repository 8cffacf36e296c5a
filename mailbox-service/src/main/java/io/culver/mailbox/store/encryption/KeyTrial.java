package io.culver.mailbox.store.encryption;

import io.culver.accounts.store.AccountStore;
import io.culver.accounts.store.DirectorySlice;
import io.culver.accounts.store.Registry;
import io.culver.mailbox.domain.Checkpoint;
import io.culver.mailbox.domain.ObjectId;
import io.culver.mailbox.store.Encryption;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.IndexManifest;
import io.culver.mailbox.store.IndexManifests;
import io.culver.mailbox.store.LogEntry;
import io.culver.mailbox.store.Store;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import io.culver.storage.catalogue.Section;
import io.culver.storage.codec.SealingKey;
import java.util.List;
import java.util.Optional;

/**
 * Tries a key on the stored values of its owner, the newest first. Changes nothing. Thread-safe.
 *
 * @param stored the ports below the layer
 */
record KeyTrial(Store stored, AccountStore accounts, List<Section> sections) {
    KeyTrial {
        sections = sections.stream().filter(it -> it.encryption() == Section.Key.DATA_KEY).toList();
    }

    /** More than one, as an entry in the wrong place has a right checksum, too. */
    private static final int REFUTATIONS = 8;

    private static final int ENTRIES_AT_ONCE = 32;

    /** Objects of an account, rows of a section, or manifests of the installation. */
    private static final int OF_ONE_KIND = 256;

    /** What the values show. */
    enum Fit {
        RIGHT,
        WRONG,
        /** The only values that could show it are damaged. */
        UNPROVEN,
        /** No value is encrypted. */
        UNUSED
    }

    /** Without a key, {@code WRONG} means that one is needed. */
    Fit of(AccountId owner, Optional<SealingKey> key) {
        var trial = new Trial(owner, key);
        if (owner.equals(Encryption.INSTALLATION)) {
            trial.tryInstallation();
        } else {
            trial.tryAccount();
        }
        return trial.fit();
    }

    private final class Trial {
        private final AccountId owner;
        private final Optional<SealingKey> key;
        private boolean isRight;
        private boolean hasDoubt;
        private int refutations;

        Trial(AccountId owner, Optional<SealingKey> key) {
            this.owner = owner;
            this.key = key;
        }

        Fit fit() {
            if (isRight) {
                return Fit.RIGHT;
            }
            return refutations > 0 ? Fit.WRONG : hasDoubt ? Fit.UNPROVEN : Fit.UNUSED;
        }

        private boolean isDecided() {
            return isRight || refutations >= REFUTATIONS;
        }

        /** Damage proves nothing, and must not hide the other values. */
        private void read(Runnable step) {
            try {
                if (!isDecided()) {
                    step.run();
                }
            } catch (MailException failure) {
                failure.rethrowUnless(MailError.CORRUPTION, MailError.NO_SUCH_ACCOUNT);
                hasDoubt = true;
            }
        }

        private void test(Place place, Octets value) {
            if (!ValueFormat.isEncrypted(place, value.shared())) {
                hasDoubt |= ValueFormat.mayBeEncrypted(value.shared());
            } else if (key.flatMap(it -> ValueFormat.decrypt(it, place, value.shared()))
                    .isPresent()) {
                isRight = true;
            } else {
                refutations++;
            }
        }

        void tryAccount() {
            read(() -> stored.accountLog().head(owner).ifPresent(this::tryLog));
            read(() ->
                    stored.snapshots().list(owner).stream()
                            .limit(OF_ONE_KIND)
                            .forEach(this::tryObject));
            sections.stream()
                    .filter(Section::isFoundByAccount)
                    .forEach(it -> read(() -> rowsOf(it).forEach(row -> tryRow(it, row))));
            // An account that is older than its key, and has had no mail since, has only these.
            read(() -> AccountCipher.visit(accounts, owner, this::test));
            read(() -> stored.indexManifests().find(owner).ifPresent(this::tryOwnManifest));
        }

        private void tryOwnManifest(IndexManifest manifest) {
            OwnedValue.parse(EncryptedManifests.place(owner), manifest.octets())
                    .filter(it -> it.place().owner().equals(owner))
                    .ifPresent(it -> test(it.place(), it.encrypted()));
        }

        private void tryLog(Head head) {
            long floor = head.floor().value();
            long end = head.seq().value();
            for (long count = 1; end > floor && !isDecided(); count = ENTRIES_AT_ONCE) {
                long since = Math.max(floor, end - count);
                tryEntries(since, (int) (end - since));
                end = since;
            }
            head.checkpoint().map(Checkpoint::root).ifPresent(this::tryObject);
        }

        private void tryEntries(long since, int count) {
            read(() -> {
                for (LogEntry it : stored.accountLog().entries(owner, new ModSeq(since), count)) {
                    test(EncryptedLog.place(owner, it.seq().value()), it.entry());
                }
            });
        }

        private void tryObject(ObjectId id) {
            read(() -> test(EncryptedObjects.place(owner, id), stored.snapshots().get(owner, id)));
        }

        private List<Registry.Row> rowsOf(Section section) {
            Registry registry = accounts.registry();
            String name = section.of(owner).text();
            return section.isOfOneAccount()
                    ? registry.list(name, "", OF_ONE_KIND)
                    : registry.find(name, owner.toString()).stream().toList();
        }

        private void tryRow(Section section, Registry.Row row) {
            if (section.accountOf(row.section(), row.name())
                    .orElse(Encryption.INSTALLATION)
                    .equals(owner)) {
                test(Place.ofRow(owner, row), row.value());
            }
        }

        /** No list has its rows, so this may scan the whole registry. */
        void tryInstallation() {
            tryManifest(IndexManifests.GLOBAL_SCRIPTS);
            read(() ->
                    accounts.directory()
                            .page(Optional.empty(), OF_ONE_KIND)
                            .entries()
                            .forEach(it -> tryManifest(it.entry().account())));
            for (DirectorySlice slice : DirectorySlice.ALL) {
                read(() -> accounts.registry().forEach(slice, slice, this::tryRow));
            }
        }

        private void tryRow(Registry.Row row) {
            sections.stream()
                    .filter(it -> it.has(row.section()))
                    .findFirst()
                    .ifPresent(it -> tryRow(it, row));
        }

        private void tryManifest(AccountId account) {
            read(() ->
                    stored.indexManifests()
                            .find(account)
                            .ifPresent(it -> test(EncryptedManifests.place(account), it.octets())));
        }
    }
}
