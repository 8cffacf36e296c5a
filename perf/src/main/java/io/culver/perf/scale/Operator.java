package io.culver.perf.scale;

import io.culver.model.Secret;
import io.culver.node.Operations;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.RecordJson;
import io.culver.node.frame.api.TextForms;
import io.culver.node.frame.grpc.OperationsClient;
import io.culver.node.frame.task.AwaitTask;
import io.culver.node.frame.task.Task;
import io.culver.perf.server.ClusterNode;
import io.culver.standalone.administration.AdministrationClient;
import io.grpc.Channel;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;

/** Runs operations by their names at a mailbox node. Arguments are JSON with single quotes. */
record Operator(OperationsClient client) {
    static Operator at(ClusterNode node, Trial trial) {
        return new Operator(
                new OperationsClient(trial.own(AdministrationClient.open(node.data())).channel()));
    }

    /** A client of HTTP, without the front end. */
    static Operator as(Optional<Secret> token, Channel node) {
        return new Operator(
                OperationsClient.of(
                        _ -> node,
                        token.map(TextForms::format),
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 1)));
    }

    static Channel connect(ClusterNode node, Trial trial) {
        ManagedChannel channel =
                Grpc.newChannelBuilderForAddress(
                                "127.0.0.1",
                                node.address().getPort(),
                                InsecureChannelCredentials.create())
                        .build();
        var _ = trial.<AutoCloseable>own(channel::shutdownNow);
        return channel;
    }

    static Operation<?, ?> operation(String name, String arguments) {
        return RecordJson.readArguments(
                Operations.named(name).orElseThrow(), "{" + arguments.replace('\'', '"') + "}");
    }

    void run(String name, String arguments) {
        client.run(operation(name, arguments));
    }

    Task await(long task) {
        Task state;
        do {
            state = client.run(new AwaitTask(task, Optional.empty()));
        } while (!state.state().hasEnded());
        return state;
    }
}
