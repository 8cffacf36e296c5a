package io.culver.mailbox.grpc;

import io.culver.mailbox.contents.ActiveFilter;
import io.culver.mailbox.contents.AppendMessages;
import io.culver.mailbox.contents.DescribeContents;
import io.culver.mailbox.contents.FetchRows;
import io.culver.mailbox.contents.ReadContents;
import io.culver.mailbox.domain.Answer;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.owner.CallOrigin;
import io.culver.mailbox.search.OrderMessages;
import io.culver.mailbox.search.SearchMessages;
import io.culver.mailbox.sharing.Guests;
import io.culver.model.AccountId;
import io.culver.model.AccountUse;
import io.culver.model.MailboxId;
import io.culver.model.ModSeq;
import io.culver.model.UidSet;
import io.culver.proto.ColumnCodec;
import io.culver.proto.FlagCodec;
import io.culver.proto.IdCodec;
import io.culver.proto.NameCodec;
import io.culver.proto.NumberCodec;
import io.culver.proto.ResultCodec;
import io.culver.proto.RowCodec;
import io.culver.proto.UidSetCodec;
import io.culver.proto.mailbox.v1.AppendRequest;
import io.culver.proto.mailbox.v1.AppendResponse;
import io.culver.proto.mailbox.v1.CopyRequest;
import io.culver.proto.mailbox.v1.CopyResponse;
import io.culver.proto.mailbox.v1.DescribeRequest;
import io.culver.proto.mailbox.v1.DescribeResponse;
import io.culver.proto.mailbox.v1.ExpungeRequest;
import io.culver.proto.mailbox.v1.ExpungeResponse;
import io.culver.proto.mailbox.v1.FetchRequest;
import io.culver.proto.mailbox.v1.FetchResponse;
import io.culver.proto.mailbox.v1.ImportRequest;
import io.culver.proto.mailbox.v1.MessagesGrpc;
import io.culver.proto.mailbox.v1.MoveRequest;
import io.culver.proto.mailbox.v1.MoveResponse;
import io.culver.proto.mailbox.v1.ReadRequest;
import io.culver.proto.mailbox.v1.ReadResponse;
import io.culver.proto.mailbox.v1.SearchMailboxesRequest;
import io.culver.proto.mailbox.v1.SearchMailboxesResponse;
import io.culver.proto.mailbox.v1.SearchRequest;
import io.culver.proto.mailbox.v1.SearchResponse;
import io.culver.proto.mailbox.v1.SettleAppendRequest;
import io.culver.proto.mailbox.v1.SettleAppendResponse;
import io.culver.proto.mailbox.v1.SortRequest;
import io.culver.proto.mailbox.v1.SortResponse;
import io.culver.proto.mailbox.v1.StoreRequest;
import io.culver.proto.mailbox.v1.StoreResponse;
import io.culver.proto.mailbox.v1.ThreadRequest;
import io.culver.proto.mailbox.v1.ThreadResponse;
import io.culver.proto.server.Unary;
import io.grpc.stub.StreamObserver;
import java.util.Optional;

/**
 * The gRPC service {@code culver.mailbox.v1.Messages}. Contents are read by {@link ContentCalls},
 * searches are answered by {@link SearchCalls}.
 */
public final class MessagesGrpcService extends MessagesGrpc.MessagesImplBase {
    private final AccountAccess access;
    private final AppendMessages append;
    private final ActiveFilter filter;
    private final FetchRows fetch;
    private final ContentCalls contents;
    private final ContentsWithRows withRows;
    private final SearchCalls searches;
    private final Streaming streaming;

    /** The use cases behind this service. */
    public record UseCases(
            AppendMessages append,
            ActiveFilter filter,
            FetchRows fetch,
            DescribeContents describe,
            ReadContents read,
            SearchMessages search,
            OrderMessages order) {}

    public MessagesGrpcService(
            AccountOwners owners, Guests guests, UseCases useCases, Streaming streaming) {
        this.access = new AccountAccess(owners, guests);
        this.append = useCases.append;
        this.filter = useCases.filter;
        this.fetch = useCases.fetch;
        this.contents = new ContentCalls(access, useCases.describe, useCases.read, streaming);
        withRows = new ContentsWithRows(useCases.describe, useCases.read);
        this.searches = new SearchCalls(access, useCases.search, useCases.order, streaming);
        this.streaming = streaming;
    }

    @Override
    public StreamObserver<AppendRequest> append(StreamObserver<AppendResponse> response) {
        return new AppendStream(access, append, filter, response);
    }

    @Override
    public StreamObserver<ImportRequest> import_(StreamObserver<AppendResponse> response) {
        return new ImportStream(access, append, response);
    }

    @Override
    public void settleAppend(
            SettleAppendRequest request, StreamObserver<SettleAppendResponse> response) {
        var settled = SettleAppendResponse.newBuilder();
        append.settle(access.toChange(request.getAccountId()), IdCodec.opId(request.getOpId()))
                .ifPresent(it -> settled.setAppended(ResultCodec.encode(it)));
        Unary.answer(response, settled.build());
    }

    @Override
    public void fetch(FetchRequest request, StreamObserver<FetchResponse> responses) {
        MailboxId mailbox = NumberCodec.mailboxId(request.getMailboxId());
        AccountUse use = access.toRead(request.getAccountId(), mailbox);
        UidSet uids = UidSetCodec.decode(request.getUids());
        ModSeq changedSince = NumberCodec.modSeq(request.getChangedSince());
        ModSeq atLeast = NumberCodec.modSeq(request.getAtLeast());
        streaming.answer(
                responses,
                uids.size() < MailboxLimits.ROWS_PER_RESPONSE,
                out ->
                        fetch.fetch(
                                use,
                                mailbox,
                                uids,
                                changedSince,
                                atLeast,
                                batch -> out.accept(encode(use.account(), batch, request))));
    }

    private FetchResponse encode(AccountId account, FetchRows.Rows batch, FetchRequest request) {
        var response = FetchResponse.newBuilder().setAt(batch.at().value());
        if (request.getContents()) {
            withRows.add(account, batch.rows(), request, response);
        }
        return (request.getColumns()
                        ? response.setColumns(ColumnCodec.encode(batch.rows()))
                        : response.setRows(RowCodec.encode(batch.rows())))
                .build();
    }

    @Override
    public void describe(DescribeRequest request, StreamObserver<DescribeResponse> responses) {
        contents.describe(request, responses);
    }

    @Override
    public void read(ReadRequest request, StreamObserver<ReadResponse> responses) {
        contents.read(request, responses);
    }

    @Override
    public void store(StoreRequest request, StreamObserver<StoreResponse> response) {
        var change =
                new Request.StoreFlags(
                        NumberCodec.mailboxId(request.getMailboxId()),
                        UidSetCodec.decode(request.getUids()),
                        FlagCodec.decode(request.getChange()),
                        request.hasUnchangedSince()
                                ? Optional.of(NumberCodec.modSeq(request.getUnchangedSince()))
                                : Optional.empty());
        Answer.Stored stored =
                access.execute(request.getAccountId(), request, change, Answer.Stored.class);
        var answer = ResultCodec.encode(stored.result()).toBuilder();
        new AttachedReads(access, request.getAccountId(), stored.result().modSeq())
                .addTo(answer, request, change, stored.result());
        Unary.answer(response, answer.build());
    }

    @Override
    public void expunge(ExpungeRequest request, StreamObserver<ExpungeResponse> response) {
        var change =
                new Request.Expunge(
                        NumberCodec.mailboxId(request.getMailboxId()),
                        UidSetCodec.decode(request.getUids()));
        Answer.Expunged expunged =
                CallOrigin.afterDownloading(
                        UidSetCodec.decode(request.getDownloaded()),
                        () ->
                                access.execute(
                                        request.getAccountId(),
                                        request,
                                        change,
                                        Answer.Expunged.class));
        var answer = ResultCodec.encode(expunged.result()).toBuilder();
        new AttachedReads(access, request.getAccountId(), expunged.result().modSeq())
                .changes(request.getCatchUp())
                .ifPresent(answer::setChanges);
        Unary.answer(response, answer.build());
    }

    @Override
    public void copy(CopyRequest request, StreamObserver<CopyResponse> response) {
        var change =
                new Request.CopyMessages(
                        NumberCodec.mailboxId(request.getMailboxId()),
                        UidSetCodec.decode(request.getUids()),
                        NameCodec.mailboxName(request.getTarget()));
        Answer.Copied copied =
                access.execute(request.getAccountId(), request, change, Answer.Copied.class);
        Unary.answer(response, ResultCodec.encodeCopy(copied.result()));
    }

    @Override
    public void move(MoveRequest request, StreamObserver<MoveResponse> response) {
        var change =
                new Request.MoveMessages(
                        NumberCodec.mailboxId(request.getMailboxId()),
                        UidSetCodec.decode(request.getUids()),
                        NameCodec.mailboxName(request.getTarget()));
        Answer.Copied moved =
                CallOrigin.afterDownloading(
                        UidSetCodec.decode(request.getDownloaded()),
                        () ->
                                access.execute(
                                        request.getAccountId(),
                                        request,
                                        change,
                                        Answer.Copied.class));
        Unary.answer(response, ResultCodec.encodeMove(moved.result()));
    }

    @Override
    public void search(SearchRequest request, StreamObserver<SearchResponse> response) {
        searches.search(request, response);
    }

    @Override
    public void searchMailboxes(
            SearchMailboxesRequest request, StreamObserver<SearchMailboxesResponse> responses) {
        searches.searchMailboxes(request, responses);
    }

    @Override
    public void sort(SortRequest request, StreamObserver<SortResponse> responses) {
        searches.sort(request, responses);
    }

    @Override
    public void thread(ThreadRequest request, StreamObserver<ThreadResponse> responses) {
        searches.thread(request, responses);
    }
}
