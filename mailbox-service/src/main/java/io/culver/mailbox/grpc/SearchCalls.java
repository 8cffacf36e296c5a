package io.culver.mailbox.grpc;

import io.culver.mailbox.limits.OrderingLimits;
import io.culver.mailbox.search.OrderMessages;
import io.culver.mailbox.search.SearchMessages;
import io.culver.model.AccountUse;
import io.culver.model.MailboxId;
import io.culver.model.SearchCriteria;
import io.culver.model.SortOrder;
import io.culver.model.SortResult;
import io.culver.model.ThreadAlgorithm;
import io.culver.model.ThreadMember;
import io.culver.model.Uid;
import io.culver.proto.CriteriaCodec;
import io.culver.proto.IdCodec;
import io.culver.proto.NumberCodec;
import io.culver.proto.SearchCodec;
import io.culver.proto.SortCodec;
import io.culver.proto.ThreadCodec;
import io.culver.proto.mailbox.v1.Progress;
import io.culver.proto.mailbox.v1.SearchMailboxesRequest;
import io.culver.proto.mailbox.v1.SearchMailboxesResponse;
import io.culver.proto.mailbox.v1.SearchRequest;
import io.culver.proto.mailbox.v1.SearchResponse;
import io.culver.proto.mailbox.v1.SortRequest;
import io.culver.proto.mailbox.v1.SortResponse;
import io.culver.proto.mailbox.v1.ThreadRequest;
import io.culver.proto.mailbox.v1.ThreadResponse;
import io.culver.proto.server.Unary;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.function.Consumer;

/** The calls of {@link MessagesGrpcService} for SEARCH, SORT and THREAD. */
final class SearchCalls {
    private final AccountAccess access;
    private final SearchMessages search;
    private final OrderMessages order;
    private final Streaming streaming;

    SearchCalls(
            AccountAccess access, SearchMessages search, OrderMessages order, Streaming streaming) {
        this.access = access;
        this.search = search;
        this.order = order;
        this.streaming = streaming;
    }

    void search(SearchRequest request, StreamObserver<SearchResponse> response) {
        MailboxId mailbox = NumberCodec.mailboxId(request.getMailboxId());
        SearchMessages.Found found =
                search.search(
                        access.toRead(request.getAccountId(), mailbox),
                        mailbox,
                        CriteriaCodec.decode(request.getCriteria()));
        Unary.answer(response, SearchCodec.encode(found.result(), found.at()));
    }

    void searchMailboxes(
            SearchMailboxesRequest request, StreamObserver<SearchMailboxesResponse> responses) {
        AccountUse use = IdCodec.accountUse(request.getAccountId());
        List<MailboxId> requested =
                request.getMailboxIdsList().stream().map(NumberCodec::mailboxId).toList();
        List<MailboxId> mailboxes = access.readable(request.getAccountId(), requested);
        SearchCriteria criteria = CriteriaCodec.decode(request.getCriteria());
        streaming.answer(
                responses,
                out -> {
                    var batches =
                            new ResponseBatches<SearchMailboxesResponse.Searched>(
                                    batch -> out.accept(encode(batch)));
                    search.search(use, mailboxes, criteria)
                            .map(found -> SearchCodec.encode(found.toSearchedMailbox()))
                            .forEach(batches::add);
                    batches.flush();
                });
    }

    private static SearchMailboxesResponse encode(List<SearchMailboxesResponse.Searched> batch) {
        return SearchMailboxesResponse.newBuilder().addAllMailboxes(batch).build();
    }

    void sort(SortRequest request, StreamObserver<SortResponse> responses) {
        MailboxId mailbox = NumberCodec.mailboxId(request.getMailboxId());
        AccountUse use = access.toRead(request.getAccountId(), mailbox);
        SearchCriteria criteria = CriteriaCodec.decode(request.getCriteria());
        SortOrder sortOrder = SortCodec.decode(request.getOrderList());
        streaming.answer(
                responses,
                out -> {
                    OrderMessages.Sorted sorted =
                            order.sort(
                                    use,
                                    mailbox,
                                    criteria,
                                    sortOrder,
                                    (done, total) -> out.accept(sortProgress(done, total)));
                    inBatches(sorted.result().uids(), batch -> out.accept(encode(sorted, batch)));
                });
    }

    private static SortResponse sortProgress(long done, long total) {
        return SortResponse.newBuilder().setProgress(encode(done, total)).build();
    }

    private static SortResponse encode(OrderMessages.Sorted sorted, List<Uid> batch) {
        SortResult result = sorted.result();
        var response =
                SortResponse.newBuilder()
                        .setHighestModSeq(result.highest().value())
                        .setAt(sorted.at().value())
                        .setRelevancy(SearchCodec.encode(result.relevancy(), batch));
        batch.forEach(uid -> response.addUids(NumberCodec.encode(uid)));
        return response.build();
    }

    void thread(ThreadRequest request, StreamObserver<ThreadResponse> responses) {
        MailboxId mailbox = NumberCodec.mailboxId(request.getMailboxId());
        AccountUse use = access.toRead(request.getAccountId(), mailbox);
        SearchCriteria criteria = CriteriaCodec.decode(request.getCriteria());
        ThreadAlgorithm algorithm = ThreadCodec.decode(request.getAlgorithm(), request.getRefs());
        streaming.answer(
                responses,
                out -> {
                    OrderMessages.Threads threads =
                            order.thread(
                                    use,
                                    mailbox,
                                    criteria,
                                    algorithm,
                                    (done, total) -> out.accept(threadProgress(done, total)));
                    inBatches(threads.members(), batch -> out.accept(encode(threads, batch)));
                });
    }

    private static ThreadResponse threadProgress(long done, long total) {
        return ThreadResponse.newBuilder().setProgress(encode(done, total)).build();
    }

    private static ThreadResponse encode(OrderMessages.Threads threads, List<ThreadMember> batch) {
        return ThreadResponse.newBuilder()
                .setMembers(ThreadCodec.encode(batch))
                .setAt(threads.at().value())
                .build();
    }

    private static Progress encode(long done, long total) {
        return Progress.newBuilder().setDone((int) done).setTotal((int) total).build();
    }

    /** Passes on an empty batch if there is nothing to send: each call has a response. */
    private static <T> void inBatches(List<T> all, Consumer<List<T>> out) {
        int first = 0;
        do {
            int end = Math.min(first + OrderingLimits.ORDERED_PER_RESPONSE, all.size());
            out.accept(all.subList(first, end));
            first = end;
        } while (first < all.size());
    }
}
