package io.culver.node.frame.api;

import io.culver.proto.routing.Nodes;
import io.grpc.Channel;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * What the process gives to operations.
 *
 * @param data its data directory
 * @param own a channel to all services of this node, with the operator's token
 * @param search the search nodes
 * @param mailbox the mailbox nodes; absent in a process with all roles
 */
public record Surroundings(
        Path data, Supplier<Channel> own, Nodes search, Optional<Nodes> mailbox, Sensors sensors) {}
