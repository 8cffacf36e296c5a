package io.culver.node.frame.task;

import static io.culver.testkit.Eventually.eventually;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.accounts.AccountsConfig;
import io.culver.accounts.directory.Accounts;
import io.culver.accounts.source.IdentitySources;
import io.culver.file.PrivateFiles;
import io.culver.mailbox.MailboxService;
import io.culver.mailbox.MailboxServiceConfig;
import io.culver.mailbox.NodeEnvironment;
import io.culver.mailbox.grpc.AdministrationToken;
import io.culver.mailbox.grpc.SearchServiceClient;
import io.culver.mailbox.peer.Peers;
import io.culver.mailbox.store.Store;
import io.culver.model.AccountId;
import io.culver.model.DataSize;
import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.model.QuotaLimits;
import io.culver.model.Secret;
import io.culver.node.MailboxNode;
import io.culver.node.NodeSettings;
import io.culver.node.frame.access.AddAdministrator;
import io.culver.node.frame.api.Caller;
import io.culver.node.frame.api.Commands;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Sensors;
import io.culver.node.frame.api.StoredFile;
import io.culver.node.frame.api.StoredFiles;
import io.culver.node.frame.api.Surroundings;
import io.culver.node.frame.api.TextForms;
import io.culver.node.frame.api.Topic;
import io.culver.proto.routing.Nodes;
import io.grpc.Channel;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.Context;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.opentelemetry.api.trace.TracerProvider;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;

/** A mailbox node whose rounds the test makes. One that makes none is as good as dead. */
final class TaskNode {
    /** The steps of {@link Count} that were made here. */
    final List<String> steps = new CopyOnWriteArrayList<>();

    final Semaphore permits = new Semaphore(0);

    /** What the next steps throw instead. */
    final Queue<RuntimeException> failures = new ConcurrentLinkedQueue<>();

    final MailboxNode node;
    final MailboxService service;
    final Channel own;
    private final Server server;
    private final ManagedChannel channel;

    /** Gives {@link Count} the node on which it runs. */
    record Counting(TaskNode node) implements Topic {}

    TaskNode(Store store, Clock clock, Path data, ClientInterceptor... calls) throws IOException {
        String name = UUID.randomUUID().toString();
        PrivateFiles.createDirectories(data);
        channel = InProcessChannelBuilder.forName(name).build();
        var config =
                new MailboxServiceConfig(
                        AccountsConfig.of(1).withCheapHashes(),
                        DataSize.ofMebibytes(64),
                        MailboxServiceConfig.RETENTION,
                        0,
                        0,
                        QuotaLimits.NONE,
                        Duration.ofDays(1),
                        false);
        service =
                new MailboxService(
                        config,
                        store,
                        Optional.empty(),
                        new SearchServiceClient(Nodes.one(channel)),
                        IdentitySources.NONE,
                        NodeEnvironment.of(
                                Peers.NONE,
                                clock,
                                new SecureRandom(),
                                new SimpleMeterRegistry(),
                                TracerProvider.noop().get("test")));
        var token = AdministrationToken.of(Secret.of("token"));
        Channel channelWithToken =
                ClientInterceptors.intercept(
                        ClientInterceptors.intercept(channel, token.toClientInterceptor()), calls);
        own = channelWithToken;
        node =
                new MailboxNode(
                        service,
                        NodeSettings.STANDARD,
                        new Surroundings(
                                data,
                                () -> channelWithToken,
                                Nodes.one(channel),
                                Optional.empty(),
                                Sensors.NONE));
        node.add(
                new Commands<>(List.of(Count.class, MakeSecret.class), Map.of()),
                new Counting(this));
        server =
                InProcessServerBuilder.forName(name)
                        .addServices(node.administrationServices(token))
                        .executor(service.threads())
                        .build()
                        .start();
    }

    Accounts accounts() {
        return service.accounts().accounts();
    }

    TaskTopic tasks() {
        return node.tasks();
    }

    void awaitPermit() {
        eventually(() -> Context.current().isCancelled() || permits.tryAcquire());
        RuntimeException failure = failures.poll();
        if (failure != null) {
            throw failure;
        }
    }

    void round() {
        tasks().runner().saveRuns();
        tasks().runner().claimWaiting();
    }

    @CanIgnoreReturnValue
    <R extends Record> R run(Caller caller, Operation<?, R> operation) {
        tasks().access().check(operation, caller);
        return node.dispatcher().run(operation, caller);
    }

    long start(Caller caller, Operation<?, ?> operation) {
        if (operation instanceof Count count) {
            accounts().findOrAdd(count.account());
        }
        tasks().access().check(operation, caller);
        return tasks().queue(operation, caller);
    }

    Task show(long number) {
        return run(Caller.OPERATOR, new ShowTask(number));
    }

    /** Makes rounds until the task has ended. */
    @CanIgnoreReturnValue
    Task finish(long number) {
        eventually(() -> {
            round();
            return show(number).state().hasEnded();
        });
        return show(number);
    }

    @CanIgnoreReturnValue
    Caller user(String name) {
        AccountId id = accounts().findOrAdd(new LoginName(name)).account();
        return node.access().callers().byKey("user " + id + " " + name).orElseThrow();
    }

    Caller administrator(String name, String... domains) {
        var add =
                AddAdministrator.of(
                        new LoginName(name),
                        Stream.of(domains).map(DomainName::new).toList(),
                        false,
                        false,
                        Optional.empty());
        return node.access().callers().byToken(TextForms.format(run(Caller.OPERATOR, add).token()));
    }

    StoredFile upload(String name, byte[] octets) {
        try (StoredFiles.Writer file = tasks().files().create(Caller.OPERATOR, name)) {
            file.write(octets, 0, octets.length);
            return file.finish();
        }
    }

    /** Stops cleanly. */
    void stop() {
        node.stop();
        channel.shutdownNow();
        server.shutdownNow();
        node.close();
    }
}
