package io.culver.node.feature.transfer;

import io.culver.accounts.directory.AccountNames;
import io.culver.accounts.directory.NameForms;
import io.culver.accounts.intent.Intents;
import io.culver.accounts.store.AccountStore;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.Intent;
import io.culver.mailbox.MailParts;
import io.culver.mailbox.MailboxService;
import io.culver.mailbox.NodeEnvironment;
import io.culver.mailbox.domain.FollowingMark;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.peer.StoreCopy;
import io.culver.mailbox.round.Round;
import io.culver.mailbox.store.AccountLog;
import io.culver.mailbox.store.Head;
import io.culver.model.AccountId;
import io.culver.model.MailException;
import io.culver.node.feature.hold.store.HoldStore;
import io.culver.node.feature.transfer.follow.FollowedAccounts;
import io.culver.node.feature.transfer.follow.SourcePasswords;
import io.culver.node.feature.transfer.grpc.AccountMovesGrpcService;
import io.culver.node.feature.transfer.grpc.FollowingGrpcService;
import io.culver.node.feature.transfer.move.ArrivalEnds;
import io.culver.node.feature.transfer.move.ArrivingHolds;
import io.culver.node.feature.transfer.move.Destination;
import io.culver.node.feature.transfer.move.ReplacedAccount;
import io.culver.node.frame.api.Commands;
import io.culver.node.frame.api.OutsideAddresses;
import io.culver.node.frame.api.StoredFiles;
import io.culver.node.frame.api.Surroundings;
import io.culver.node.frame.api.Topic;
import io.culver.node.frame.audit.AccessTrail;
import io.culver.node.frame.walk.AllAccounts;
import io.culver.sieve.SieveLanguage;
import io.culver.storage.catalogue.Catalogue;
import io.culver.transfer.migration.SourceFiles;
import io.grpc.BindableService;
import io.grpc.Channel;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Imports, exports and moves.
 *
 * @param requireRecent fails for a destination that is too old
 */
public record TransferTopic(
        StoredFiles files,
        StoredSources sources,
        Surroundings process,
        OutsideAddresses outside,
        SieveLanguage language,
        NameForms forms,
        Clock clock,
        RandomGenerator random,
        AllAccounts all,
        AccountOwners owners,
        AccountLog logs,
        StoreCopy copy,
        boolean hasMasterKeys,
        Consumer<Channel> requireRecent,
        List<BindableService> operatorServices)
        implements Topic {
    private static final Logger log = LoggerFactory.getLogger(TransferTopic.class);

    public static final Commands<TransferTopic> COMMANDS =
            new Commands<>(
                    List.of(
                            ExportMail.class,
                            ImportMail.class,
                            MoveAccounts.class,
                            OpenAccounts.class,
                            PackAccount.class,
                            UnpackAccount.class),
                    Map.of());

    public static TransferTopic of(
            MailboxService core,
            Catalogue catalogue,
            StoredFiles files,
            Surroundings process,
            OutsideAddresses outside,
            SieveLanguage language,
            AllAccounts all,
            AccessTrail trail,
            Consumer<Channel> requireRecent) {
        new Scratch(process).clear();
        AccountStore store = core.accounts().store();
        return new TransferTopic(
                files,
                new StoredSources(
                        store.registry(),
                        core.secrets(),
                        store.directory(),
                        process.data(),
                        outside),
                process,
                outside,
                language,
                core.accounts().forms(),
                core.node().clock(),
                core.node().random(),
                all,
                core.mail().owners(),
                core.mail().store().accountLog(),
                core.copy(),
                core.mail().store().hasMasterKeys(),
                requireRecent,
                services(core, catalogue, trail));
    }

    private static List<BindableService> services(
            MailboxService core, Catalogue catalogue, AccessTrail trail) {
        NodeEnvironment node = core.node();
        MailParts mail = core.mail();
        AccountStore store = core.accounts().store();
        AccountNames names = core.accounts().accounts().names();
        var followed =
                new FollowedAccounts(
                        mail.owners(),
                        mail.appends(),
                        mail.store().messages(),
                        mail.uidls(),
                        store.sharing(),
                        core.accounts().domains(),
                        mail.notices(),
                        node.clock());
        var holds = new HoldStore(store.registry(), mail.store().marks(), node.clock());
        var here =
                new Destination(
                        mail.owners(),
                        mail.store(),
                        store,
                        core.accounts().accounts(),
                        catalogue,
                        mail.lives(),
                        new ArrivingHolds(holds, mail.store().accountLog()),
                        core.threads(),
                        node.clock(),
                        node.random());
        Intents intents = here.users().intents();
        intents.finishBy(Intent.Kind.ARRIVAL, new ArrivalEnds(here)::finish);
        here.users()
                .deletion()
                .findGivenUpBy(it ->
                        ReplacedAccount.find(store.registry(), it)
                                .flatMap(ReplacedAccount::deleted));
        return List.of(
                new FollowingGrpcService(
                        names, followed, mail.identifiers(), new SourcePasswords(core.secrets())),
                new AccountMovesGrpcService(names, here, node.streaming(), trail));
    }

    /** The records of the command {@code import} are files in this node's data directory. */
    @Override
    public void erase(DirectoryEntry account) {
        try {
            SourceFiles.in(process.data()).delete(account.account());
        } catch (IOException | MailException failure) {
            // A directory without permission must not keep all other data of all accounts.
            log.atWarn()
                    .addKeyValue("account", account.account())
                    .addKeyValue("reason", failure.getMessage())
                    .log(
                            "Records of an erased account's imports may stay; delete them in migration/");
        }
    }

    @Override
    public List<Round> rounds() {
        return List.of(
                Round.every(Duration.ofDays(1), "import-sources", _ -> deleteLeftSources())
                        .firstAfter(Duration.ofHours(1)));
    }

    /**
     * The old server's password stays after an interrupted {@code account open}. An erasure by
     * another node, or by version 0.4, leaves it in this node's file.
     */
    private void deleteLeftSources() {
        SourceFiles local = SourceFiles.in(process.data());
        try {
            for (AccountId account : local.accounts().keySet()) {
                if (logs.head(account).isEmpty() || wasOpened(account)) {
                    local.delete(account);
                }
            }
            if (!copy.isHeld()) { // a standby gets the rows from its primary
                for (AccountId account : sources.inRegistry()) {
                    if (wasOpened(account)) {
                        sources.delete(account);
                    }
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A source is recorded before its account begins to follow, so being open is not enough. */
    private boolean wasOpened(AccountId account) {
        return logs.head(account).filter(it -> it.status() == Head.Status.OPEN).isPresent()
                && FollowingMark.isIn(owners.owner(account).currentOutline().annotations());
    }
}
