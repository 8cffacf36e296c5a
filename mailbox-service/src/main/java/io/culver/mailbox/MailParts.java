package io.culver.mailbox;

import io.culver.mailbox.directory.Accounts;
import io.culver.mailbox.directory.Groups;
import io.culver.mailbox.grpc.AccountMovesGrpcService;
import io.culver.mailbox.grpc.AdministrationGrpcService;
import io.culver.mailbox.grpc.ChangesGrpcService;
import io.culver.mailbox.grpc.FiltersGrpcService;
import io.culver.mailbox.grpc.MailboxesGrpcService;
import io.culver.mailbox.grpc.MessagesGrpcService;
import io.culver.mailbox.grpc.Streaming;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.usecase.AccountHistory;
import io.culver.mailbox.usecase.AclIdentifiers;
import io.culver.mailbox.usecase.AppendMessages;
import io.culver.mailbox.usecase.DamagedContents;
import io.culver.mailbox.usecase.DescribeContents;
import io.culver.mailbox.usecase.FetchRows;
import io.culver.mailbox.usecase.NewMailNotices;
import io.culver.mailbox.usecase.OrderMessages;
import io.culver.mailbox.usecase.ReadContents;
import io.culver.mailbox.usecase.RestoreMail;
import io.culver.mailbox.usecase.SearchMessages;
import io.culver.mailbox.usecase.SharedListing;
import io.culver.mailbox.usecase.SortKeys;
import io.culver.mailbox.usecase.TextAnswers;
import io.culver.mailbox.usecase.TextScan;
import io.culver.mailbox.usecase.TextSearch;
import io.culver.mailbox.usecase.VerifyAccount;
import io.culver.mailbox.usecase.Watches;
import io.culver.model.DataSize;
import io.grpc.BindableService;
import io.grpc.Context;
import java.util.List;
import java.util.concurrent.ExecutorService;

/** Creates the objects for mailboxes and messages. */
final class MailParts {
    private final NodeEnvironment node;
    private final AccountOwners owners;
    private final Store store;
    private final ExecutorService threads;
    private final Streaming streaming;
    private final NewMailNotices notices;
    private final DamagedContents damages;
    private final MessagesGrpcService.UseCases messages;

    MailParts(NodeEnvironment node, AccountOwners owners, TextSearch textSearch) {
        this.node = node;
        this.owners = owners;
        store = node.store();
        threads = node.threads().calls();
        streaming = new Streaming(threads);
        notices = new NewMailNotices(textSearch::advance, node.threads().notices());
        damages = new DamagedContents(node.meters());
        messages = messages(textSearch);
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
                new FetchRows(owners),
                describe,
                new ReadContents(store, threads, damages),
                search,
                new OrderMessages(search, sortKeys));
    }

    List<BindableService> forNodes(Watches watches) {
        var shared = new SharedListing(owners, node.peers()::belongsElsewhere, threads);
        return List.of(
                new MailboxesGrpcService(owners, new AclIdentifiers(store, threads), shared),
                new FiltersGrpcService(owners, node.clock()),
                new MessagesGrpcService(owners, new Groups(store), messages, streaming),
                new ChangesGrpcService(owners, new Groups(store), watches, threads));
    }

    List<BindableService> forOperators(Accounts accounts) {
        return List.of(
                new AdministrationGrpcService(
                        accounts,
                        new VerifyAccount(owners, store, damages),
                        new RestoreMail(owners, store.messages(), notices, node.random()),
                        new AccountHistory(owners, new Groups(store)),
                        store.backup(),
                        streaming,
                        threads),
                new AccountMovesGrpcService(
                        accounts.names(), owners, store, streaming, threads, node.random()));
    }
}
