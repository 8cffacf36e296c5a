package io.culver.mailbox.grpc;

import com.google.protobuf.ByteString;
import io.culver.mailbox.domain.TextMatches;
import io.culver.mailbox.limits.MailboxLimit;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mailbox.limits.TextSearchLimits;
import io.culver.mailbox.search.TextSearch;
import io.culver.model.AccountId;
import io.culver.model.Cause;
import io.culver.model.ModSeq;
import io.culver.model.SearchCriteria;
import io.culver.model.Version;
import io.culver.proto.CriteriaCodec;
import io.culver.proto.GrpcErrors;
import io.culver.proto.IdCodec;
import io.culver.proto.NumberCodec;
import io.culver.proto.VersionCodec;
import io.culver.proto.client.ServiceCalls;
import io.culver.proto.routing.NamedNodes;
import io.culver.proto.routing.Nodes;
import io.culver.proto.search.v1.AdvanceRequest;
import io.culver.proto.search.v1.IdentifyRequest;
import io.culver.proto.search.v1.IdentifyResponse;
import io.culver.proto.search.v1.PurgeRequest;
import io.culver.proto.search.v1.QueryRequest;
import io.culver.proto.search.v1.QueryResponse;
import io.culver.proto.search.v1.SearchGrpc;
import io.culver.runtime.probe.SecondRequests;
import io.culver.runtime.schedule.Step;
import io.grpc.Channel;
import io.grpc.Context;
import io.grpc.Deadline;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.DataInputStream;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.roaringbitmap.longlong.Roaring64NavigableMap;

/** The client of the search service. */
public final class SearchServiceClient implements TextSearch {
    private final Nodes search;
    private final BooleanSupplier isSettling;

    /** Absent for a service in this process: if that is late, so is any other source. */
    private final Optional<SecondRequests> budget;

    /**
     * Routes each call to the node that has the account's index.
     *
     * @param search must accept responses of {@link TextSearchLimits#SEARCH_ANSWER} octets
     */
    public SearchServiceClient(Nodes search) {
        this(search, () -> false, Optional.empty());
    }

    /** The same for nodes that may have names, and that stand in for each other. */
    public SearchServiceClient(NamedNodes search) {
        this(search.nodes(), search::isSettling, Optional.of(new SecondRequests()));
    }

    private SearchServiceClient(
            Nodes search, BooleanSupplier isSettling, Optional<SecondRequests> budget) {
        this.budget = budget;
        this.search = search;
        this.isSettling = isSettling;
    }

    /** Routes accounts by the names that these search nodes report. */
    public static NamedNodes named(Nodes search, Clock clock) {
        return NamedNodes.of(search, it -> identify(it).getName(), clock);
    }

    /** The version of a search node; absent if it does not answer. */
    public static Optional<Version> version(Channel node) {
        try {
            return VersionCodec.decode(identify(node).getVersion());
        } catch (StatusRuntimeException _) {
            return Optional.empty();
        }
    }

    private static IdentifyResponse identify(Channel node) {
        return SearchGrpc.newBlockingStub(node)
                .withDeadlineAfter(MailboxLimits.NOTICE_TIMEOUT)
                .identify(IdentifyRequest.getDefaultInstance());
    }

    @Override
    public Answer query(
            AccountId account,
            List<SearchCriteria> criteria,
            ModSeq minSeq,
            Duration patience,
            Supplier<Optional<Answer>> scan) {
        Duration indexWait = patience.isZero() ? TextSearchLimits.INDEX_WAIT : patience;
        var request =
                QueryRequest.newBuilder()
                        .setAccountId(IdCodec.encode(account))
                        .addAllCriteria(criteria.stream().map(CriteriaCodec::encode).toList())
                        .setMinSeq(minSeq.value())
                        .setPatienceMillis(Math.toIntExact(indexWait.toMillis()))
                        .build();
        Duration wait =
                patience.isZero()
                        ? TextSearchLimits.SEARCH_NODE_WAIT
                        : TextSearchLimits.SEARCH_NODE_WAIT_SHORT;
        Supplier<Answer> own = () -> decode(request, patience, ask(account, request, wait));
        if (budget.isEmpty()) {
            return Step.atSearchNodes(own);
        }
        Callable<Answer> other =
                () ->
                        decode(
                                request,
                                patience,
                                within(search.secondOf(account), timeLeft()).queryCopy(request));
        return Step.atSearchNodes(
                () -> new HedgedQuery(own::get, scan, other).run(budget.get(), patience));
    }

    private static Answer decode(QueryRequest request, Duration patience, QueryResponse response) {
        if (patience.isZero() && response.getIndexedSeq() < request.getMinSeq()) {
            throw Cause.INDEX_NOT_READY.refusal();
        }
        int criteria = request.getCriteriaCount();
        if (response.getEmailIdsCount() != criteria) {
            throw new IllegalStateException(
                    "the search service's response does not match the request");
        }
        List<TextMatches> matches = new ArrayList<>(criteria);
        for (int i = 0; i < criteria; i++) {
            List<Float> scores =
                    i < response.getScoresCount()
                            ? response.getScores(i).getScoresList()
                            : List.of();
            matches.add(new TextMatches(bitmap(response.getEmailIds(i)), scores));
        }
        return new Answer(matches, NumberCodec.modSeq(response.getIndexedSeq()));
    }

    @Override
    public void awaitIndexed(AccountId account, ModSeq seq) {
        var request =
                QueryRequest.newBuilder()
                        .setAccountId(IdCodec.encode(account))
                        .addCriteria(CriteriaCodec.encode(NOTHING))
                        .setMinSeq(seq.value())
                        .setIsForMove(true)
                        .build();
        Step.elsewhere(() -> ask(account, request, TextSearchLimits.SEARCH_NODE_WAIT));
    }

    /** Retries once if the node is lost, as the call then goes to another node. */
    private QueryResponse ask(AccountId account, QueryRequest request, Duration wait) {
        for (boolean isRetry = false; ; isRetry = true) {
            try {
                SearchGrpc.SearchBlockingStub node = ready(account, wait);
                return node.query(
                        request.toBuilder().setIsStandingIn(isSettling.getAsBoolean()).build());
            } catch (StatusRuntimeException e) {
                Status.Code code = e.getStatus().getCode();
                // A fuzzy search cannot be answered in another way.
                if (code == Status.Code.DEADLINE_EXCEEDED && isFuzzy(request)) {
                    throw MailboxLimit.SEARCH_TIME.refusal();
                } else if (!GrpcErrors.isNodeLost(e) || isRetry) {
                    throw GrpcErrors.fromRead(e);
                }
            }
        }
    }

    private static boolean isFuzzy(QueryRequest request) {
        return request.getCriteriaList().stream()
                .map(CriteriaCodec::decode)
                .anyMatch(SearchCriteria.Fuzzy.class::isInstance);
    }

    /** Waits for a node if there is none. */
    private SearchGrpc.SearchBlockingStub ready(AccountId account, Duration wait) {
        search.ring().awaitReady(wait);
        return within(search.of(account), timeLeft());
    }

    /** All queries of a search share its caller's time. */
    private static Duration timeLeft() {
        Deadline caller = Context.current().getDeadline();
        Duration left = TextSearchLimits.SEARCH_TIMEOUT;
        if (caller != null) {
            left = Duration.ofMillis(caller.timeRemaining(TimeUnit.MILLISECONDS));
            left =
                    left.minus(
                            Collections.min(
                                    List.of(TextSearchLimits.SEARCH_MARGIN, left.dividedBy(2))));
        }
        return Collections.min(List.of(left, TextSearchLimits.SEARCH_TIMEOUT));
    }

    private static Roaring64NavigableMap bitmap(ByteString portable) {
        var bitmap = new Roaring64NavigableMap();
        try (var in = new DataInputStream(portable.newInput())) {
            bitmap.deserializePortable(in);
        } catch (IOException e) {
            throw new IllegalStateException("the search service sent a malformed bitmap", e);
        }
        return bitmap;
    }

    @Override
    public void advance(AccountId account, ModSeq seq) {
        var notice =
                AdvanceRequest.newBuilder()
                        .setAccountId(IdCodec.encode(account))
                        .setSeq(seq.value())
                        .setIsStandingIn(isSettling.getAsBoolean())
                        .build();
        var _ =
                ServiceCalls.read(() ->
                        within(search.of(account), MailboxLimits.NOTICE_TIMEOUT).advance(notice));
    }

    @Override
    public void purge(AccountId account) {
        announceLoss(account, false);
    }

    @Override
    public void forget(AccountId account) {
        announceLoss(account, true);
    }

    /** The call has no context, as it outlasts the one that causes it. */
    private void announceLoss(AccountId account, boolean isDeleted) {
        var request =
                PurgeRequest.newBuilder()
                        .setAccountId(IdCodec.encode(account))
                        .setIsDeleted(isDeleted)
                        .build();
        var node =
                SearchGrpc.newFutureStub(search.of(account))
                        .withDeadlineAfter(MailboxLimits.NOTICE_TIMEOUT);
        Context.ROOT.run(() -> {
            var _ = node.purge(request);
        });
    }

    private static SearchGrpc.SearchBlockingStub within(Channel node, Duration timeout) {
        return SearchGrpc.newBlockingStub(node)
                .withMaxInboundMessageSize(Math.toIntExact(TextSearchLimits.SEARCH_ANSWER.octets()))
                .withDeadlineAfter(timeout.toMillis(), TimeUnit.MILLISECONDS);
    }
}
