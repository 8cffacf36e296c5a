package io.culver.node.admin.upkeep.grpc;

import io.culver.mailbox.limits.TextSearchLimits;
import io.culver.model.AccountId;
import io.culver.model.MailException;
import io.culver.proto.GrpcErrors;
import io.culver.proto.IdCodec;
import io.culver.proto.Responses;
import io.culver.proto.client.ServiceCalls;
import io.culver.proto.routing.Nodes;
import io.culver.proto.search.v1.CountPlainRequest;
import io.culver.proto.search.v1.InspectRequest;
import io.culver.proto.search.v1.InspectResponse;
import io.culver.proto.search.v1.RebuildRequest;
import io.culver.proto.search.v1.UpkeepGrpc;
import io.culver.proto.search.v1.VerifyRequest;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.BlockingClientCall;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Inspects, rebuilds and verifies an index at the search node that has it. The work there is
 * cancelled if a consumer fails.
 */
public final class SearchUpkeep {
    private final Nodes search;

    public SearchUpkeep(Nodes search) {
        this.search = search;
    }

    /** What the search node has of an account. */
    public record State(Optional<Index> index, Optional<Copy> copy) {}

    /**
     * An index on its node.
     *
     * @param change the account's last one that it has
     * @param skippedDocuments attached ones without all of their text
     */
    public record Index(
            long change,
            long messages,
            long octets,
            long files,
            long skippedDocuments,
            List<Skipped> skipped) {}

    /** In how many messages text was skipped for this reason. */
    public record Skipped(String reason, long messages) {}

    /** The copy of an index in the store. */
    public record Copy(long change, long octets, long files, boolean readable) {}

    public State show(AccountId account) {
        InspectResponse found = inspect(account);
        InspectResponse.Index index = found.getIndex();
        InspectResponse.Copy copy = found.getCopy();
        List<Skipped> skipped =
                index.getSkippedList().stream()
                        .map(it -> new Skipped(it.getReason(), it.getMessages()))
                        .toList();
        return new State(
                Optional.of(
                                new Index(
                                        index.getIndexedSeq(),
                                        index.getMessages(),
                                        index.getOctets(),
                                        index.getFiles(),
                                        index.getSkippedDocuments(),
                                        skipped))
                        .filter(_ -> found.hasIndex()),
                Optional.of(
                                new Copy(
                                        copy.getIndexedSeq(),
                                        copy.getOctets(),
                                        copy.getFiles(),
                                        copy.getReadable()))
                        .filter(_ -> found.hasCopy()));
    }

    /**
     * Indexes anew.
     *
     * @param progress gets how many of how many messages are indexed
     */
    public void rebuild(AccountId account, BiConsumer<Long, Long> progress) {
        var request = RebuildRequest.newBuilder().setAccountId(IdCodec.encode(account)).build();
        follow(
                stub(account).rebuild(request),
                it -> progress.accept(it.getMessages(), it.getAllMessages()));
    }

    /**
     * Compares the index with a second one.
     *
     * @param progress gets how many messages were compared, and how many expunged ones the index
     *     has
     */
    public void verify(
            AccountId account, BiConsumer<Long, Long> progress, Consumer<String> differences) {
        var request = VerifyRequest.newBuilder().setAccountId(IdCodec.encode(account)).build();
        follow(
                stub(account).verify(request),
                it -> {
                    if (it.hasProgress()) {
                        progress.accept(
                                it.getProgress().getMessages(), it.getProgress().getExpunged());
                    } else {
                        differences.accept(it.getDifference());
                    }
                });
    }

    /** Asks each search node. */
    public PlainIndexCount countPlain() {
        Set<String> nodes = new TreeSet<>(search.ring().all());
        List<String> silent = new ArrayList<>();
        long count = 0;
        for (String node : nodes) {
            try {
                count +=
                        UpkeepGrpc.newBlockingStub(search.at(node))
                                .withDeadlineAfter(TextSearchLimits.SEARCH_TIMEOUT)
                                .countPlain(CountPlainRequest.getDefaultInstance())
                                .getIndexes();
            } catch (StatusRuntimeException _) {
                silent.add(node);
            }
        }
        return new PlainIndexCount(count, nodes.size() - silent.size(), silent);
    }

    private InspectResponse inspect(AccountId account) {
        var request = InspectRequest.newBuilder().setAccountId(IdCodec.encode(account)).build();
        var node =
                UpkeepGrpc.newBlockingStub(search.of(account))
                        .withDeadlineAfter(TextSearchLimits.SEARCH_TIMEOUT);
        try {
            return ServiceCalls.read(() -> node.inspect(request));
        } catch (MailException failure) {
            throw ofSearchNode(failure);
        }
    }

    private static <R> void follow(BlockingClientCall<?, R> call, Consumer<R> responses) {
        try {
            Responses.takeAll(call, TextSearchLimits.UPKEEP_SILENCE, responses);
        } catch (MailException failure) {
            throw ofSearchNode(failure);
        }
    }

    /** The operator would take "the service" for the mailbox node that they have asked. */
    private static MailException ofSearchNode(MailException failure) {
        return GrpcErrors.NO_ANSWER.equals(failure.getMessage())
                ? new MailException(failure.error(), "The account's search node does not answer")
                : failure;
    }

    private UpkeepGrpc.UpkeepBlockingV2Stub stub(AccountId account) {
        return UpkeepGrpc.newBlockingV2Stub(search.of(account));
    }
}
