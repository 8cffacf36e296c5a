package io.culver.mailbox.grpc;

import com.google.protobuf.ByteString;
import io.culver.accounts.directory.Accounts;
import io.culver.mailbox.limits.TextSearchLimits;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.model.AccountId;
import io.culver.proto.GrpcErrors;
import io.culver.proto.IdCodec;
import io.culver.proto.NameCodec;
import io.culver.proto.Responses;
import io.culver.proto.mailbox.v1.RebuildIndexRequest;
import io.culver.proto.mailbox.v1.SearchAdministrationGrpc;
import io.culver.proto.mailbox.v1.ShowIndexRequest;
import io.culver.proto.mailbox.v1.ShowIndexResponse;
import io.culver.proto.mailbox.v1.VerifyIndexRequest;
import io.culver.proto.routing.Nodes;
import io.culver.proto.search.v1.InspectRequest;
import io.culver.proto.search.v1.InspectResponse;
import io.culver.proto.search.v1.RebuildRequest;
import io.culver.proto.search.v1.RebuildResponse;
import io.culver.proto.search.v1.UpkeepGrpc;
import io.culver.proto.search.v1.VerifyRequest;
import io.culver.proto.search.v1.VerifyResponse;
import io.culver.proto.server.Unary;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.BlockingClientCall;
import io.grpc.stub.StreamObserver;

/**
 * The gRPC service {@code culver.mailbox.v1.SearchAdministration}. It finds the account of a login
 * name and forwards the call to the search node that has the account's index.
 */
public final class SearchAdministrationGrpcService
        extends SearchAdministrationGrpc.SearchAdministrationImplBase {
    private final Accounts accounts;
    private final AccountOwners owners;
    private final Nodes search;
    private final Streaming streaming;

    /** Forwards calls to these nodes of the search service. */
    public SearchAdministrationGrpcService(
            Accounts accounts, AccountOwners owners, Nodes search, Streaming streaming) {
        this.accounts = accounts;
        this.owners = owners;
        this.search = search;
        this.streaming = streaming;
    }

    @Override
    public void showIndex(ShowIndexRequest request, StreamObserver<ShowIndexResponse> response) {
        AccountId account = accounts.find(NameCodec.loginName(request.getLogin()));
        InspectResponse index;
        try {
            index =
                    UpkeepGrpc.newBlockingStub(search.of(account))
                            .withDeadlineAfter(TextSearchLimits.SEARCH_TIMEOUT)
                            .inspect(InspectRequest.newBuilder().setAccountId(id(account)).build());
        } catch (StatusRuntimeException e) {
            throw GrpcErrors.fromRead(e);
        }
        Unary.answer(
                response,
                ShowIndexResponse.newBuilder()
                        .setHead(owners.owner(account).current().seq().value())
                        .setIndex(index)
                        .build());
    }

    @Override
    public void rebuildIndex(
            RebuildIndexRequest request, StreamObserver<RebuildResponse> responses) {
        AccountId account = accounts.find(NameCodec.loginName(request.getLogin()));
        var forwarded = RebuildRequest.newBuilder().setAccountId(id(account)).build();
        forward(responses, stub(account).rebuild(forwarded));
    }

    @Override
    public void verifyIndex(VerifyIndexRequest request, StreamObserver<VerifyResponse> responses) {
        AccountId account = accounts.find(NameCodec.loginName(request.getLogin()));
        var forwarded = VerifyRequest.newBuilder().setAccountId(id(account)).build();
        forward(responses, stub(account).verify(forwarded));
    }

    /**
     * Forwards responses for as long as the work takes. If the caller cancels the call, the work is
     * cancelled, too.
     */
    private <R> void forward(StreamObserver<R> responses, BlockingClientCall<?, R> call) {
        streaming.answer(
                responses, out -> Responses.takeAll(call, TextSearchLimits.UPKEEP_SILENCE, out));
    }

    private UpkeepGrpc.UpkeepBlockingV2Stub stub(AccountId account) {
        return UpkeepGrpc.newBlockingV2Stub(search.of(account));
    }

    private static ByteString id(AccountId account) {
        return IdCodec.encode(account);
    }
}
