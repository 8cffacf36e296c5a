package io.culver.node.feature.standby.store;

import io.culver.accounts.directory.LoginsByAccountId;
import io.culver.accounts.directory.NameForms;
import io.culver.accounts.store.AccountStore;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.mailbox.MailboxServiceConfig;
import io.culver.mailbox.NodeEnvironment;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.peer.Peers;
import io.culver.mailbox.peer.StoredSecrets;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.encryption.KeyRows;
import io.culver.model.AccountId;
import io.culver.node.admin.encryption.DueEncryption;
import io.culver.node.feature.backup.Renewals;
import io.culver.storage.StoreLayout;
import io.culver.storage.catalogue.Catalogue;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/** A store with the role of its site. */
public final class SiteStore {
    private final Store plain;
    private final Catalogue catalogue;
    private final SiteRows rows;
    private final KnownSite site;
    private final FormerPrimaries formers;
    private final StoredSuspension suspension;
    private final ChangeList changes;
    private final SkippedNumbers numbers;
    private final LaterChanges later = new LaterChanges(this);
    private final Store guarded;
    private final LoginsByAccountId names;
    private volatile boolean hasNotedEncryptedPrimary;

    /** Reads the role. */
    public SiteStore(
            Store plain,
            Catalogue catalogue,
            MailboxServiceConfig config,
            Duration history,
            NodeEnvironment node) {
        this.plain = plain;
        this.catalogue = catalogue;
        AccountStore accounts = plain.accounts();
        rows =
                new SiteRows(
                        accounts.registry(), new StoredSecrets(config.accounts().credentialKeys()));
        boolean isOnlyNode =
                node.peers().equals(Peers.NONE)
                        && plain.layout().get().kind() != StoreLayout.Kind.CASSANDRA;
        var notices = new RoleNotices(accounts.registry(), node.clock());
        site = new KnownSite(rows.sites(), notices, plain.marks(), node.clock(), isOnlyNode);
        suspension = new StoredSuspension(accounts.registry(), site, node.random());
        formers = new FormerPrimaries(rows, site, node.clock());
        changes = new ChangeList(plain.positions(), accounts.registry(), node.random());
        Supplier<AccountOwners> owners =
                () -> Renewals.owners(plain, node.threads().calls(), node.clock(), node.random());
        numbers = new SkippedNumbers(plain, site, rows, owners, node.clock());
        names =
                new LoginsByAccountId(
                        accounts.registry(),
                        accounts.directory(),
                        new NameForms(config.accounts().defaultDomain()),
                        node.clock());
        var guard = new WriteGuard(site, changes, later);
        guarded =
                new Store(
                        new GuardedLog(plain.accountLog(), guard, numbers),
                        plain.snapshots(),
                        plain.messages(),
                        plain.blobs(),
                        new GuardedSettings.Scripts(plain.indexManifests(), guard),
                        plain.parcels(),
                        new GuardedRetentions(
                                plain.retentions(),
                                guard,
                                rows,
                                formers,
                                this::has,
                                history,
                                config.retention(),
                                node.clock()),
                        new GuardedSettings.Pages(plain.uidls(), guard),
                        new GuardedSettings.Expiries(plain.expiries(), guard),
                        plain.positions(),
                        plain.marks(),
                        GuardedAccounts.of(accounts, guard, catalogue),
                        plain.disk(),
                        plain.backup(),
                        plain.lostChanges(),
                        plain.encryption(),
                        plain.layout(),
                        plain.onClose());
        var _ = site.current();
    }

    /** The store as all others must use it. */
    public Store guarded() {
        return guarded;
    }

    public Store plain() {
        return plain;
    }

    /**
     * Accounts exactly as they are stored: with sealed credentials, and without other forms of
     * their names.
     */
    public AccountStore plainAccounts() {
        return plain.accounts();
    }

    /** The same for changes. */
    public AccountStore guardedAccounts() {
        return guarded.accounts();
    }

    /** Reads nothing on a node without master keys. */
    public boolean isEncrypted() {
        return plain.hasMasterKeys()
                && plain.accounts()
                        .registry()
                        .find(KeyRows.CHAIN_SECTION, KeyRows.CHAIN)
                        .isPresent();
    }

    /** Records that the primary is encrypted, so that a plain promotion does not go unnoticed. */
    public void noteEncryptedPrimary() {
        if (!hasNotedEncryptedPrimary && !isEncrypted()) {
            DueEncryption.mark(plain.accounts().registry());
        }
        hasNotedEncryptedPrimary = true;
    }

    /** Whether a standby has joined this site, and has not reported an encrypted store. */
    public boolean hasPlainStandby() {
        return site.current().standby().flatMap(Site.Standby::token).isPresent()
                && !rows.standbyReport().isEncrypted();
    }

    public Catalogue catalogue() {
        return catalogue;
    }

    public SiteRows rows() {
        return rows;
    }

    public StoredSuspension suspension() {
        return suspension;
    }

    public FormerPrimaries formers() {
        return formers;
    }

    public KnownSite site() {
        return site;
    }

    public ChangeList changes() {
        return changes;
    }

    public LaterChanges later() {
        return later;
    }

    public SkippedNumbers numbers() {
        return numbers;
    }

    public LoginsByAccountId names() {
        return names;
    }

    /**
     * The entry of an account that is not deleted. Looks again if a renaming has come between its
     * reads.
     */
    public Optional<DirectoryEntry> entry(AccountId account) {
        return lookUp(account).or(() -> lookUp(account));
    }

    private Optional<DirectoryEntry> lookUp(AccountId account) {
        return names.find(account)
                .flatMap(it -> plain.accounts().directory().findQuickly(it.current()))
                .filter(it -> it.account().equals(account));
    }

    /** Whether the account has a name, or had one. A copy gets its name last. */
    public boolean has(AccountId account) {
        return names.find(account).isPresent()
                || plain.accounts().directory().findDeletion(account).isPresent()
                || names.find(account).isPresent();
    }
}
