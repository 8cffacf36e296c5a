package io.culver.operations;

import io.culver.mailbox.MailboxService;
import io.culver.mailbox.grpc.AdministrationToken;
import io.culver.operations.api.Caller;
import io.culver.operations.api.Catalog;
import io.culver.operations.api.OutsideAddresses;
import io.culver.operations.api.Parts;
import io.culver.operations.api.Services;
import io.culver.operations.api.Surroundings;
import io.culver.operations.grpc.OperationsGrpcService;
import io.grpc.ServerServiceDefinition;
import java.util.ArrayList;
import java.util.List;

/** Creates and owns the objects of the operations on a mailbox node. */
public final class OperationService implements AutoCloseable {
    private final MailboxService node;
    private final Parts parts;

    /**
     * @param settings further objects for operations, such as {@link OutsideAddresses}
     */
    public OperationService(MailboxService node, Surroundings surroundings, List<Object> settings) {
        this.node = node;
        var given = new ArrayList<>(node.parts());
        given.addAll(settings);
        given.addAll(List.of(surroundings, new Catalog(Operations.ALL)));
        parts = new Parts(given);
        Operations.TOPICS.forEach(it -> it.addTo(parts));
    }

    /** Starts work in the background. To be called once the node's own services answer. */
    public void start() {
        Operations.TOPICS.forEach(it -> it.start(services()));
    }

    /** What the operator's operations work on. */
    public Services services() {
        return new Services(parts, Caller.OPERATOR);
    }

    /** The gRPC service for callers that know the operator's token. */
    public ServerServiceDefinition forOperator(AdministrationToken token) {
        return node.serving(OperationsGrpcService.forOperator(services(), token));
    }

    /** The gRPC service for HTTP front ends, which pass on the tokens of their clients. */
    public ServerServiceDefinition forFrontEnds() {
        return node.serving(OperationsGrpcService.forFrontEnds(services()));
    }

    /** To be called before the mailbox service is closed. */
    @Override
    public void close() {
        parts.close();
    }
}
