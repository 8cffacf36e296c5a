package io.culver.mailbox;

import io.culver.accounts.AccountService;
import io.culver.mailbox.contents.ActiveFilter;
import io.culver.mailbox.contents.AppendMessages;
import io.culver.mailbox.contents.DamagedContents;
import io.culver.mailbox.contents.DescribeContents;
import io.culver.mailbox.contents.FetchRows;
import io.culver.mailbox.contents.ReadContents;
import io.culver.mailbox.contents.StoredGlobalScripts;
import io.culver.mailbox.grpc.ChangesGrpcService;
import io.culver.mailbox.grpc.EmailsGrpcService;
import io.culver.mailbox.grpc.FiltersGrpcService;
import io.culver.mailbox.grpc.IndexesGrpcService;
import io.culver.mailbox.grpc.MailboxesGrpcService;
import io.culver.mailbox.grpc.MaildropsGrpcService;
import io.culver.mailbox.grpc.MessagesGrpcService;
import io.culver.mailbox.grpc.QuotasGrpcService;
import io.culver.mailbox.maildrop.AccountUidls;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.search.IndexCopies;
import io.culver.mailbox.search.OrderMessages;
import io.culver.mailbox.search.QueryEmails;
import io.culver.mailbox.search.SearchMessages;
import io.culver.mailbox.search.SortKeys;
import io.culver.mailbox.search.TextAnswers;
import io.culver.mailbox.search.TextScan;
import io.culver.mailbox.search.TextSearch;
import io.culver.mailbox.sharing.AclIdentifiers;
import io.culver.mailbox.sharing.Guests;
import io.culver.mailbox.sharing.SharedListing;
import io.culver.mailbox.standing.Pauses;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.encryption.SearchKeys;
import io.culver.mailbox.upkeep.AccountLives;
import io.culver.mailbox.upkeep.MailSettings;
import io.culver.mailbox.upkeep.MovedAway;
import io.culver.mailbox.upkeep.VerifyAccount;
import io.culver.mailbox.watch.NewMailNotices;
import io.culver.mailbox.watch.Watches;
import io.culver.model.DataSize;
import io.culver.runtime.memory.HeapShare;
import io.grpc.BindableService;
import io.grpc.Context;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.stream.Stream;

/**
 * The objects of the core for mailboxes and messages.
 *
 * @param store also reads the contents that are outside
 * @param damages reports damaged messages
 */
public record MailParts(
        Store store,
        AccountOwners owners,
        MailSettings settings,
        AccountLives lives,
        AccountUidls uidls,
        AclIdentifiers identifiers,
        Pauses pauses,
        StoredGlobalScripts globalScripts,
        AppendMessages appends,
        NewMailNotices notices,
        TextSearch textSearch,
        IndexCopies indexCopies,
        DamagedContents damages) {
    static MailParts of(
            NodeEnvironment node,
            Store store,
            AccountService accounts,
            AccountOwners owners,
            TextSearch textSearch,
            IndexCopies indexCopies,
            MailboxServiceConfig config) {
        ExecutorService threads = node.threads().calls();
        var notices = new NewMailNotices(textSearch::advance, node.threads().notices());
        var lives = new AccountLives(owners, store.uidls(), node.random());

        var pauses =
                new Pauses(
                        accounts.standings(),
                        accounts.names(),
                        accounts.store().sharing(),
                        owners,
                        node.clock());
        var identifiers = new AclIdentifiers(accounts.store(), accounts.names(), pauses, threads);
        new MovedAway(accounts.store().registry(), store.accountLog(), lives)
                .watch(accounts.accounts().deletion());
        return new MailParts(
                store,
                owners,
                new MailSettings(
                        accounts.accounts(), accounts.domains(), owners, lives, node.random()),
                lives,
                new AccountUidls(store.uidls(), owners),
                identifiers,
                pauses,
                new StoredGlobalScripts(store.indexManifests(), node.clock(), node.random()),
                new AppendMessages(
                        owners,
                        store,
                        notices,
                        node.clock(),
                        node.random(),
                        threads,
                        config.marksAttachments()),
                notices,
                textSearch,
                indexCopies,
                new DamagedContents(node.meters()));
    }

    public VerifyAccount verification() {
        return new VerifyAccount(owners, store, damages);
    }

    List<BindableService> services(
            NodeEnvironment node,
            MailboxServiceConfig config,
            AccountService accounts,
            Watches watches,
            CoreHooks hooks) {
        Guests guests = identifiers.guests();
        ExecutorService threads = node.threads().calls();
        var shared = new SharedListing(owners, guests, node.peers()::belongsElsewhere, threads);
        List<BindableService> others =
                List.of(
                        new MailboxesGrpcService(owners, identifiers, shared),
                        new FiltersGrpcService(
                                owners,
                                hooks::undelivered,
                                hooks::permitSending,
                                accounts.recipients().senderRule()::allows,
                                node.clock()),
                        new MaildropsGrpcService(owners, guests, uidls, node.streaming()),
                        new QuotasGrpcService(owners),
                        new ChangesGrpcService(
                                owners, guests, watches, indexCopies::endsAt, threads),
                        new IndexesGrpcService(
                                indexCopies, new SearchKeys(store), node.streaming()));
        return Stream.concat(others.stream(), messages(node, config, guests)).toList();
    }

    private Stream<BindableService> messages(
            NodeEnvironment node, MailboxServiceConfig config, Guests guests) {
        ExecutorService threads = node.threads().calls();
        var describe = new DescribeContents(store.messages(), threads, damages);
        var scan =
                new TextScan(
                        store,
                        damages,
                        config.scannedMessages(),
                        node.clock(),
                        () -> Context.current().isCancelled());
        var texts = new TextAnswers(owners, textSearch, scan);
        var search = new SearchMessages(owners, texts);
        var sortHeap =
                new DataSize(
                        Math.min(
                                config.accountHeap().octets() / 2,
                                HeapShare.SORT_KEYS.size().octets()));
        var sortKeys = new SortKeys(describe, store, sortHeap, threads);
        var messages =
                new MessagesGrpcService.UseCases(
                        appends,
                        new ActiveFilter(owners, globalScripts, node.clock()),
                        new FetchRows(owners),
                        describe,
                        new ReadContents(store, threads, damages),
                        search,
                        new OrderMessages(search, sortKeys));
        return Stream.of(
                new MessagesGrpcService(owners, guests, messages, node.streaming()),
                new EmailsGrpcService(
                        owners,
                        guests,
                        new QueryEmails(texts, sortKeys, describe, messages.order()),
                        appends,
                        node.streaming()));
    }
}
