package io.culver.mailbox.grpc;

import static io.culver.mailbox.grpc.RunningService.refusal;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.culver.mailbox.domain.TextMatches;
import io.culver.model.AccountId;
import io.culver.model.Cause;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.model.SearchCriteria;
import io.culver.proto.ErrorInterceptor;
import io.culver.proto.routing.Nodes;
import io.culver.proto.search.v1.AdvanceRequest;
import io.culver.proto.search.v1.AdvanceResponse;
import io.culver.proto.search.v1.QueryRequest;
import io.culver.proto.search.v1.QueryResponse;
import io.culver.proto.search.v1.SearchGrpc;
import io.culver.proto.server.Unary;
import io.grpc.Context;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.roaringbitmap.longlong.Roaring64NavigableMap;

/** How {@link SearchServiceClient} handles responses and failures. */
class SearchServiceClientTest {
    private static final AccountId ACCOUNT = new AccountId(new UUID(1, 2));
    private static final List<SearchCriteria> TEA = List.of(new SearchCriteria.Text("tea"));

    private final Answers answers = new Answers();
    private Server server;
    private ManagedChannel channel;
    private SearchServiceClient client;

    @BeforeEach
    void start() throws IOException {
        String name = UUID.randomUUID().toString();
        server =
                InProcessServerBuilder.forName(name)
                        .intercept(new ErrorInterceptor(_ -> {}, _ -> {}))
                        .addService(answers)
                        .build()
                        .start();
        channel = InProcessChannelBuilder.forName(name).build();
        client = new SearchServiceClient(Nodes.one(channel));
    }

    @AfterEach
    void stop() {
        channel.shutdownNow();
        server.shutdownNow();
    }

    @Test
    void readsTheBitmapOfEachOfTheCriteria() {
        answers.next = answer(7, bitmap(1, 1L << 40));

        List<Roaring64NavigableMap> matches =
                client.query(ACCOUNT, TEA, new ModSeq(7), Duration.ZERO).matches().stream()
                        .map(TextMatches::emails)
                        .toList();

        assertEquals(1, matches.size());
        assertEquals(2, matches.getFirst().getLongCardinality());
        assertTrue(matches.getFirst().contains(1L << 40));
        assertEquals(7, answers.minSeq);
    }

    @Test
    void refusesIncompleteResponses() {
        answers.next = answer(6, bitmap(1));
        var behind =
                assertThrows(
                        MailException.class,
                        () -> client.query(ACCOUNT, TEA, new ModSeq(7), Duration.ZERO));
        assertEquals(Cause.INDEX_NOT_READY, behind.reason());

        answers.next = answer(7);
        assertThrows(
                IllegalStateException.class,
                () -> client.query(ACCOUNT, TEA, new ModSeq(7), Duration.ZERO));

        answers.next = answer(7, ByteString.copyFromUtf8("no bitmap"));
        assertThrows(
                IllegalStateException.class,
                () -> client.query(ACCOUNT, TEA, new ModSeq(7), Duration.ZERO));
    }

    @Test
    void reportsThatTheServiceIsUnavailable() {
        assertEquals(
                MailError.UNAVAILABLE,
                refusal(() -> client.query(ACCOUNT, TEA, new ModSeq(7), Duration.ZERO)));
        server.shutdownNow();
        assertEquals(
                MailError.UNAVAILABLE,
                refusal(() -> client.query(ACCOUNT, TEA, new ModSeq(7), Duration.ZERO)));
        assertEquals(MailError.UNAVAILABLE, refusal(() -> client.advance(ACCOUNT, new ModSeq(7))));
    }

    @Test
    void aFuzzySearchThatRunsOutOfTimeFailsWithLimit() {
        answers.isLate = true;
        List<SearchCriteria> fuzzy =
                List.of(new SearchCriteria.Fuzzy(new SearchCriteria.Text("a")));
        assertEquals(
                MailError.LIMIT,
                refusal(() -> client.query(ACCOUNT, fuzzy, new ModSeq(7), Duration.ZERO)));
    }

    @Test
    void leavesItsCallerTimeToReportTheReason() {
        answers.next = answer(7, bitmap(1));
        try (var timer = Executors.newSingleThreadScheduledExecutor();
                var caller = Context.current().withDeadlineAfter(30, TimeUnit.SECONDS, timer)) {
            caller.run(() -> client.query(ACCOUNT, TEA, new ModSeq(7), Duration.ZERO));
            assertTrue(answers.secondsLeft <= 27, answers.secondsLeft + " s");
        }
    }

    @Test
    void retriesWhenANodeStops() {
        answers.next = answer(7, bitmap(1));
        answers.refusals = 1;

        assertEquals(1, client.query(ACCOUNT, TEA, new ModSeq(7), Duration.ZERO).matches().size());
    }

    @Test
    void announcesChanges() {
        client.advance(ACCOUNT, new ModSeq(9));

        assertEquals(9, answers.advanced);
    }

    private static QueryResponse answer(long indexedSeq, ByteString... bitmaps) {
        return QueryResponse.newBuilder()
                .setIndexedSeq(indexedSeq)
                .addAllEmailIds(List.of(bitmaps))
                .build();
    }

    private static ByteString bitmap(long... emails) {
        ByteString.Output octets = ByteString.newOutput();
        try (var out = new DataOutputStream(octets)) {
            Roaring64NavigableMap.bitmapOf(emails).serializePortable(out);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
        return octets.toByteString();
    }

    /** Sends the prepared response; fails while there is none. */
    private static final class Answers extends SearchGrpc.SearchImplBase {
        private QueryResponse next = QueryResponse.getDefaultInstance();
        private long minSeq;
        private long advanced;
        private int refusals;
        private boolean isLate;
        private long secondsLeft;

        @Override
        public void query(QueryRequest request, StreamObserver<QueryResponse> response) {
            secondsLeft =
                    Objects.requireNonNull(Context.current().getDeadline())
                            .timeRemaining(TimeUnit.SECONDS);
            if (isLate) {
                response.onError(Status.DEADLINE_EXCEEDED.asRuntimeException());
                return;
            }
            if (refusals-- > 0 || next.equals(QueryResponse.getDefaultInstance())) {
                throw new MailException(MailError.UNAVAILABLE, "no index");
            }
            minSeq = request.getMinSeq();
            Unary.answer(response, next);
        }

        @Override
        public void advance(AdvanceRequest request, StreamObserver<AdvanceResponse> response) {
            advanced = request.getSeq();
            Unary.answer(response, AdvanceResponse.getDefaultInstance());
        }
    }
}
