package io.culver.node.frame.api;

import io.culver.accounts.store.DirectoryEntry;
import io.culver.mailbox.round.Round;
import io.culver.model.AccountId;
import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;
import java.util.List;

/**
 * One feature of a mailbox node: the objects that its operations work on, and its work in the
 * background. The node calls these methods in the order in which they are declared.
 */
public interface Topic {
    /** Further gRPC services for callers that know the operator's token. */
    default List<BindableService> operatorServices() {
        return List.of();
    }

    /** Further gRPC services for other mailbox nodes. */
    default List<BindableService> nodeServices() {
        return List.of();
    }

    /** Further gRPC services for front ends, which need the grant of a login. */
    default List<ServerServiceDefinition> userServices() {
        return List.of();
    }

    /** Is called once the node's own services respond. */
    default void start() {}

    /** The work that the node repeats from its start on. */
    default List<Round> rounds() {
        return List.of();
    }

    /**
     * Deletes what the topic keeps of an account that can no longer be undeleted, as far as the
     * catalogue does not find it. The declared rows are deleted afterwards. Can be repeated, and is
     * also called at a standby.
     */
    default void erase(DirectoryEntry account) {}

    /**
     * The same in the last step of the erasure, when the account's log is gone. If a legal hold
     * keeps the log, this is called at the same time, and again after the hold.
     */
    default void forget(AccountId account) {}

    /** Ends streams, so that their clients use another node. */
    default void leave() {}

    /** Ends work that calls the node's own services, which still respond. */
    default void stop() {}

    /** Is called when pauses have begun to throw. Accounts can still be read and changed. */
    default void close() {}
}
