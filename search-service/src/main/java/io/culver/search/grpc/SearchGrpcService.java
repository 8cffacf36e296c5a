package io.culver.search.grpc;

import com.google.protobuf.ByteString;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.model.SearchCriteria;
import io.culver.proto.CriteriaCodec;
import io.culver.proto.IdCodec;
import io.culver.proto.NumberCodec;
import io.culver.proto.VersionCodec;
import io.culver.proto.search.v1.AdvanceRequest;
import io.culver.proto.search.v1.AdvanceResponse;
import io.culver.proto.search.v1.IdentifyRequest;
import io.culver.proto.search.v1.IdentifyResponse;
import io.culver.proto.search.v1.PurgeRequest;
import io.culver.proto.search.v1.PurgeResponse;
import io.culver.proto.search.v1.QueryRequest;
import io.culver.proto.search.v1.QueryResponse;
import io.culver.proto.search.v1.SearchGrpc;
import io.culver.proto.server.Unary;
import io.culver.search.index.Cancellation;
import io.culver.search.index.Ranking;
import io.culver.search.ingest.DeletedAccounts;
import io.culver.search.ingest.EagerFollower;
import io.culver.search.limits.SearchLimits;
import io.culver.search.purge.Purges;
import io.culver.search.query.FindInCopy;
import io.culver.search.query.FindMessages;
import io.grpc.Context;
import io.grpc.Deadline;
import io.grpc.stub.StreamObserver;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.roaringbitmap.longlong.Roaring64NavigableMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** {@code culver.search.v1.Search}: queries, and notifications of new and of lost mail. */
public final class SearchGrpcService extends SearchGrpc.SearchImplBase {
    private static final Logger log = LoggerFactory.getLogger(SearchGrpcService.class);

    private final String name;
    private final FindMessages findMessages;
    private final FindInCopy findInCopy;
    private final EagerFollower follower;
    private final Purges purges;
    private final DeletedAccounts deleted;
    private final ScheduledExecutorService timer;

    /**
     * Creates the service.
     *
     * @param name by which accounts are routed to this node; empty for its address
     * @param timer cancels queries at their deadline
     */
    public SearchGrpcService(
            String name,
            FindMessages findMessages,
            FindInCopy findInCopy,
            EagerFollower follower,
            Purges purges,
            DeletedAccounts deleted,
            ScheduledExecutorService timer) {
        this.name = name;
        this.findMessages = findMessages;
        this.findInCopy = findInCopy;
        this.follower = follower;
        this.purges = purges;
        this.deleted = deleted;
        this.timer = timer;
    }

    @Override
    public void query(QueryRequest request, StreamObserver<QueryResponse> response) {
        query(request, false, response);
    }

    @Override
    public void queryCopy(QueryRequest request, StreamObserver<QueryResponse> response) {
        query(request, true, response);
    }

    private void query(
            QueryRequest request, boolean onlyCopy, StreamObserver<QueryResponse> response) {
        AccountId account = IdCodec.accountId(request.getAccountId());
        List<SearchCriteria> criteria =
                request.getCriteriaList().stream().map(CriteriaCodec::decode).toList();
        ModSeq minSeq = NumberCodec.modSeq(request.getMinSeq());
        Duration patience = Duration.ofMillis(request.getPatienceMillis());
        FindMessages.Found found = find(account, criteria, minSeq, patience, request, onlyCopy);
        var answer = QueryResponse.newBuilder().setIndexedSeq(found.indexedSeq().value());
        for (Ranking ranking : found.answers()) {
            answer.addEmailIds(octets(ranking.emails()));
            answer.addScores(QueryResponse.Scores.newBuilder().addAllScores(ranking.scores()));
        }
        Unary.answer(response, answer.build());
    }

    /**
     * Stops when the caller cancels, shortly before the caller's deadline, or after {@link
     * SearchLimits#QUERY_TIME}.
     */
    private FindMessages.Found find(
            AccountId account,
            List<SearchCriteria> criteria,
            ModSeq minSeq,
            Duration patience,
            QueryRequest request,
            boolean onlyCopy) {
        var cancellation = new Cancellation();
        Cancellation indexWait = patience.isZero() ? cancellation : within(patience);
        var call =
                Context.current()
                        .withDeadlineAfter(queryTime().toNanos(), TimeUnit.NANOSECONDS, timer);
        call.addListener(
                _ -> {
                    cancellation.cancel();
                    indexWait.cancel();
                },
                Runnable::run);
        try {
            if (onlyCopy) {
                return findInCopy
                        .find(account, criteria, minSeq, cancellation)
                        .orElseThrow(() ->
                                new MailException(
                                        MailError.UNAVAILABLE, "Search index has no usable copy"));
            }
            if (request.getIsForMove()) {
                follower.catchUp(account, minSeq, cancellation);
                return new FindMessages.Found(List.of(), minSeq);
            }
            Optional<FindMessages.Found> inCopy =
                    request.getIsStandingIn()
                            ? findInCopy.find(account, criteria, minSeq, cancellation)
                            : Optional.empty();
            return inCopy.orElseGet(
                    () -> findMessages.find(account, criteria, minSeq, cancellation, indexWait));
        } catch (UncheckedIOException e) {
            log.atError().setCause(e).log("Search index failed; check whether the disk is full");
            throw new MailException(MailError.UNAVAILABLE, "Search index failed");
        } finally {
            call.cancel(null);
        }
    }

    private static Duration queryTime() {
        Deadline deadline = Context.current().getDeadline();
        if (deadline == null) {
            return SearchLimits.QUERY_TIME;
        }
        Duration left = Duration.ofNanos(deadline.timeRemaining(TimeUnit.NANOSECONDS));
        Duration margin = Collections.min(List.of(SearchLimits.QUERY_MARGIN, left.dividedBy(2)));
        return Collections.min(List.of(SearchLimits.QUERY_TIME, left.minus(margin)));
    }

    private Cancellation within(Duration time) {
        var cancellation = new Cancellation();
        var _ = timer.schedule(cancellation::cancel, time.toMillis(), TimeUnit.MILLISECONDS);
        return cancellation;
    }

    private static ByteString octets(Roaring64NavigableMap emails) {
        emails.runOptimize();
        ByteString.Output octets = ByteString.newOutput();
        try (var out = new DataOutputStream(octets)) {
            emails.serializePortable(out);
        } catch (IOException e) {
            throw new UncheckedIOException(e); // memory has no output errors
        }
        return octets.toByteString();
    }

    @Override
    public void advance(AdvanceRequest request, StreamObserver<AdvanceResponse> response) {
        follower.advanced(IdCodec.accountId(request.getAccountId()), request.getIsStandingIn());
        Unary.answer(response, AdvanceResponse.getDefaultInstance());
    }

    @Override
    public void identify(IdentifyRequest request, StreamObserver<IdentifyResponse> response) {
        Unary.answer(
                response,
                IdentifyResponse.newBuilder().setName(name).setVersion(VersionCodec.OWN).build());
    }

    @Override
    public void purge(PurgeRequest request, StreamObserver<PurgeResponse> response) {
        AccountId account = IdCodec.accountId(request.getAccountId());
        if (request.getIsDeleted()) {
            deleted.checkSoon(account);
        } else {
            purges.request(account);
        }
        Unary.answer(response, PurgeResponse.getDefaultInstance());
    }
}
