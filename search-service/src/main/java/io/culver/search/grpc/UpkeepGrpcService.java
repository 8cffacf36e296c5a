package io.culver.search.grpc;

import io.culver.model.IndexCopy;
import io.culver.proto.IdCodec;
import io.culver.proto.search.v1.CountPlainRequest;
import io.culver.proto.search.v1.CountPlainResponse;
import io.culver.proto.search.v1.InspectRequest;
import io.culver.proto.search.v1.InspectResponse;
import io.culver.proto.search.v1.RebuildRequest;
import io.culver.proto.search.v1.RebuildResponse;
import io.culver.proto.search.v1.UpkeepGrpc;
import io.culver.proto.search.v1.VerifyRequest;
import io.culver.proto.search.v1.VerifyResponse;
import io.culver.proto.server.Unary;
import io.culver.search.index.Cancellation;
import io.culver.search.index.IndexFields;
import io.culver.search.purge.Purges;
import io.culver.search.upkeep.InspectIndex;
import io.culver.search.upkeep.RebuildIndex;
import io.culver.search.upkeep.VerifyIndex;
import io.grpc.Context;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * {@code culver.search.v1.Upkeep}: inspects, rebuilds and verifies indexes. Each streamed response
 * is at most one line of output.
 */
public final class UpkeepGrpcService extends UpkeepGrpc.UpkeepImplBase {
    private final InspectIndex inspect;
    private final RebuildIndex rebuild;
    private final VerifyIndex verify;
    private final Purges purges;

    public UpkeepGrpcService(
            InspectIndex inspect, RebuildIndex rebuild, VerifyIndex verify, Purges purges) {
        this.inspect = inspect;
        this.rebuild = rebuild;
        this.verify = verify;
        this.purges = purges;
    }

    @Override
    public void inspect(InspectRequest request, StreamObserver<InspectResponse> response) {
        InspectIndex.State state =
                inspect.inspect(IdCodec.accountId(request.getAccountId()), caller());
        var answer = InspectResponse.newBuilder();
        state.index().ifPresent(index -> answer.setIndex(encode(index)));
        state.copy().ifPresent(copy -> answer.setCopy(encode(copy)));
        Unary.answer(response, answer.build());
    }

    private static InspectResponse.Index encode(InspectIndex.Index index) {
        var encoded =
                InspectResponse.Index.newBuilder()
                        .setIndexedSeq(index.indexedSeq().value())
                        .setMessages(index.messages())
                        .setFiles(index.files())
                        .setOctets(index.octets())
                        .setSkippedDocuments(index.skippedDocuments());
        index.skipped()
                .forEach((reason, messages) ->
                        encoded.addSkippedBuilder()
                                .setReason(reason.label())
                                .setMessages(messages));
        return encoded.build();
    }

    private static InspectResponse.Copy encode(IndexCopy copy) {
        return InspectResponse.Copy.newBuilder()
                .setIndexedSeq(copy.indexedSeq().value())
                .setFiles(copy.files().size())
                .setOctets(copy.octets())
                .setReadable(IndexFields.isReadable(copy.format()))
                .build();
    }

    @Override
    public void rebuild(RebuildRequest request, StreamObserver<RebuildResponse> responses) {
        rebuild.rebuild(
                IdCodec.accountId(request.getAccountId()),
                (messages, all) ->
                        responses.onNext(
                                RebuildResponse.newBuilder()
                                        .setMessages(messages)
                                        .setAllMessages(all)
                                        .build()),
                caller());
        responses.onCompleted();
    }

    @Override
    public void verify(VerifyRequest request, StreamObserver<VerifyResponse> responses) {
        verify.verify(
                IdCodec.accountId(request.getAccountId()), new Responses(responses), caller());
        responses.onCompleted();
    }

    @Override
    public void countPlain(CountPlainRequest request, StreamObserver<CountPlainResponse> response) {
        try {
            long count = purges.countPlain();
            purges.encryptSoon();
            Unary.answer(response, CountPlainResponse.newBuilder().setIndexes(count).build());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Cancelled when the caller leaves. */
    private static Cancellation caller() {
        var cancellation = new Cancellation();
        Context.current().addListener(_ -> cancellation.cancel(), Runnable::run);
        return cancellation;
    }

    /** Sends progress and differences to the caller. */
    private record Responses(StreamObserver<VerifyResponse> out) implements VerifyIndex.Listener {
        @Override
        public void progress(long messages, long expunged) {
            var response = VerifyResponse.newBuilder();
            response.getProgressBuilder().setMessages(messages).setExpunged(expunged);
            out.onNext(response.build());
        }

        @Override
        public void difference(String what) {
            out.onNext(VerifyResponse.newBuilder().setDifference(what).build());
        }
    }
}
