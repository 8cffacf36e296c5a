package io.culver.mailbox;

import io.culver.accounts.AccountService;
import io.culver.accounts.directory.Accounts;
import io.culver.accounts.directory.Groups;
import io.culver.accounts.store.AccountStore;
import io.culver.mailbox.contents.ActiveFilter;
import io.culver.mailbox.contents.AppendMessages;
import io.culver.mailbox.contents.DamagedContents;
import io.culver.mailbox.contents.DescribeContents;
import io.culver.mailbox.contents.FetchRows;
import io.culver.mailbox.contents.ReadContents;
import io.culver.mailbox.contents.StoredGlobalScripts;
import io.culver.mailbox.follow.FollowedAccounts;
import io.culver.mailbox.grpc.AccountMovesGrpcService;
import io.culver.mailbox.grpc.AdministrationGrpcService;
import io.culver.mailbox.grpc.ChangesGrpcService;
import io.culver.mailbox.grpc.FiltersGrpcService;
import io.culver.mailbox.grpc.FollowingGrpcService;
import io.culver.mailbox.grpc.MailboxesGrpcService;
import io.culver.mailbox.grpc.MaildropsGrpcService;
import io.culver.mailbox.grpc.MessagesGrpcService;
import io.culver.mailbox.grpc.QuotasGrpcService;
import io.culver.mailbox.grpc.Streaming;
import io.culver.mailbox.history.AccountHistory;
import io.culver.mailbox.history.RestoreMail;
import io.culver.mailbox.maildrop.AccountUidls;
import io.culver.mailbox.move.Destination;
import io.culver.mailbox.objects.NodeNeighbours;
import io.culver.mailbox.objects.ObjectCommands;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.search.IndexCopies;
import io.culver.mailbox.search.OrderMessages;
import io.culver.mailbox.search.SearchMessages;
import io.culver.mailbox.search.SortKeys;
import io.culver.mailbox.search.TextAnswers;
import io.culver.mailbox.search.TextScan;
import io.culver.mailbox.search.TextSearch;
import io.culver.mailbox.sharing.AclIdentifiers;
import io.culver.mailbox.sharing.SharedListing;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.upkeep.AccountLives;
import io.culver.mailbox.upkeep.MailSettings;
import io.culver.mailbox.upkeep.MovedAway;
import io.culver.mailbox.upkeep.VerifyAccount;
import io.culver.mailbox.watch.NewMailNotices;
import io.culver.mailbox.watch.Watches;
import io.culver.model.DataSize;
import io.culver.storage.BackupExpiry;
import io.grpc.BindableService;
import io.grpc.Context;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;

/** Creates the objects for mailboxes and messages. */
final class MailParts {
    private final NodeEnvironment node;
    private final AccountOwners owners;
    private final Store store;
    private final Accounts accounts;
    private final AccountStore accountStore;
    private final Groups groups;
    private final MailSettings settings;
    private final RestoreMail restoreMail;
    private final FollowedAccounts followed;
    private final ExecutorService threads;
    private final Streaming streaming;
    private final NewMailNotices notices;
    private final DamagedContents damages;
    private final AccountUidls uidls;
    private final AccountLives lives;
    private final StoredGlobalScripts globalScripts;
    private final Optional<ObjectCommands> objects;
    private final MessagesGrpcService.UseCases messages;

    MailParts(
            NodeEnvironment node,
            AccountService accountService,
            AccountOwners owners,
            TextSearch textSearch,
            IndexCopies indexCopies) {
        this.node = node;
        this.owners = owners;
        store = node.store();
        accounts = accountService.accounts();
        accountStore = accountService.store();
        groups = accounts.groups();
        threads = node.threads().calls();
        streaming = new Streaming(threads);
        notices = new NewMailNotices(textSearch::advance, node.threads().notices());
        damages = node.damages();
        uidls = new AccountUidls(store.uidls(), owners);
        lives = new AccountLives(owners, store.uidls(), node.peers(), node.random());
        new MovedAway(accountStore.registry(), store.accountLog(), lives)
                .watch(accounts.deletion());
        globalScripts =
                new StoredGlobalScripts(store.indexManifests(), node.clock(), node.random());
        messages = messages(textSearch);
        settings =
                new MailSettings(
                        accounts,
                        accountService.domains(),
                        owners,
                        lives,
                        new AclIdentifiers(accountStore, threads),
                        node.random());
        restoreMail = new RestoreMail(owners, store.messages(), notices, node.random());
        followed =
                new FollowedAccounts(
                        owners,
                        messages.append(),
                        store.messages(),
                        uidls,
                        accountStore.sharing(),
                        accountService.domains(),
                        notices,
                        node.clock());
        objects =
                node.objects()
                        .map(it ->
                                it.start(
                                        new NodeNeighbours(
                                                owners,
                                                textSearch,
                                                indexCopies,
                                                node.peers(),
                                                damages),
                                        accountStore.directory(),
                                        () -> node.peers().sweepShare().slices()));
    }

    private MessagesGrpcService.UseCases messages(TextSearch textSearch) {
        var describe = new DescribeContents(store.messages(), threads, damages);
        var scan =
                new TextScan(
                        store,
                        damages,
                        node.config().scannedMessages(),
                        node.clock(),
                        () -> Context.current().isCancelled());
        var search = new SearchMessages(owners, new TextAnswers(owners, textSearch, scan));
        var sortHeap = new DataSize(node.config().accountHeap().octets() / 2);
        var sortKeys = new SortKeys(describe, store, sortHeap, threads);
        return new MessagesGrpcService.UseCases(
                new AppendMessages(owners, store, notices, node.clock(), node.random(), threads),
                new ActiveFilter(owners, globalScripts, node.clock()),
                new FetchRows(owners),
                describe,
                new ReadContents(store, threads, damages),
                search,
                new OrderMessages(search, sortKeys));
    }

    List<BindableService> forNodes(Watches watches) {
        var shared = new SharedListing(owners, node.peers()::belongsElsewhere, threads);
        return List.of(
                new MailboxesGrpcService(owners, new AclIdentifiers(accountStore, threads), shared),
                new FiltersGrpcService(owners, node.clock()),
                new MaildropsGrpcService(owners, groups, uidls, streaming),
                new QuotasGrpcService(owners),
                new MessagesGrpcService(owners, groups, messages, streaming),
                new ChangesGrpcService(owners, groups, watches, threads));
    }

    /** Returns until when the copy finds its objects, if it needs a bucket. */
    private Optional<Instant> backUp(Path directory) {
        Instant begun = node.clock().instant();
        store.backup().writeTo(directory);
        Optional<Instant> until = node.objects().flatMap(it -> it.restorableUntil(begun));
        until.ifPresent(it -> BackupExpiry.write(directory, it));
        return until;
    }

    /** The objects that operations work on. */
    List<Object> parts() {
        var parts =
                new ArrayList<Object>(
                        List.of(
                                store,
                                owners,
                                settings,
                                restoreMail,
                                uidls,
                                globalScripts,
                                notices,
                                damages,
                                streaming,
                                messages,
                                followed));
        objects.ifPresent(parts::add);
        return parts;
    }

    List<BindableService> forOperators() {
        return List.of(
                new AdministrationGrpcService(
                        accounts,
                        settings,
                        new VerifyAccount(owners, store, damages),
                        restoreMail,
                        new AccountHistory(owners, groups),
                        this::backUp,
                        streaming,
                        threads),
                new FollowingGrpcService(
                        accounts.names(), followed, new AclIdentifiers(accountStore, threads)),
                new AccountMovesGrpcService(
                        accounts.names(),
                        new Destination(
                                owners,
                                store,
                                accountStore,
                                lives,
                                threads,
                                node.clock(),
                                node.random()),
                        streaming));
    }
}
