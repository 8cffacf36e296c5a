package io.culver.node.admin.earlier.grpc;

import io.culver.accounts.directory.Accounts;
import io.culver.mailbox.grpc.Streaming;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.model.AccountId;
import io.culver.node.admin.upkeep.grpc.SearchUpkeep;
import io.culver.proto.NameCodec;
import io.culver.proto.mailbox.v1.RebuildIndexRequest;
import io.culver.proto.mailbox.v1.SearchAdministrationGrpc;
import io.culver.proto.mailbox.v1.ShowIndexRequest;
import io.culver.proto.mailbox.v1.ShowIndexResponse;
import io.culver.proto.mailbox.v1.VerifyIndexRequest;
import io.culver.proto.routing.Nodes;
import io.culver.proto.search.v1.InspectResponse;
import io.culver.proto.search.v1.RebuildResponse;
import io.culver.proto.search.v1.VerifyResponse;
import io.culver.proto.server.Unary;
import io.grpc.stub.StreamObserver;

/**
 * The gRPC service {@code culver.mailbox.v1.SearchAdministration}. It finds the account of a login
 * name and forwards the call to the search node that has the account's index.
 */
public final class SearchAdministrationGrpcService
        extends SearchAdministrationGrpc.SearchAdministrationImplBase {
    private final Accounts accounts;
    private final AccountOwners owners;
    private final SearchUpkeep search;
    private final Streaming streaming;

    /** Forwards calls to these nodes of the search service. */
    public SearchAdministrationGrpcService(
            Accounts accounts, AccountOwners owners, Nodes search, Streaming streaming) {
        this.accounts = accounts;
        this.owners = owners;
        this.search = new SearchUpkeep(search);
        this.streaming = streaming;
    }

    @Override
    public void showIndex(ShowIndexRequest request, StreamObserver<ShowIndexResponse> response) {
        AccountId account = accounts.find(NameCodec.loginName(request.getLogin()));
        InspectResponse index = search.inspect(account);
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
        streaming.answer(responses, out -> search.forwardRebuild(account, out));
    }

    @Override
    public void verifyIndex(VerifyIndexRequest request, StreamObserver<VerifyResponse> responses) {
        AccountId account = accounts.find(NameCodec.loginName(request.getLogin()));
        streaming.answer(responses, out -> search.forwardVerify(account, out));
    }
}
