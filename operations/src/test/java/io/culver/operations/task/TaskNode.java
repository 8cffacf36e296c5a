package io.culver.operations.task;

import static io.culver.testkit.Eventually.eventually;

import io.culver.accounts.AccountsConfig;
import io.culver.file.PrivateFiles;
import io.culver.mailbox.MailboxService;
import io.culver.mailbox.MailboxServiceConfig;
import io.culver.mailbox.grpc.AdministrationToken;
import io.culver.mailbox.grpc.SearchServiceClient;
import io.culver.mailbox.store.Store;
import io.culver.model.AccountId;
import io.culver.model.DataSize;
import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.model.QuotaLimits;
import io.culver.model.Secret;
import io.culver.operations.Operations;
import io.culver.operations.access.Access;
import io.culver.operations.access.AccessTopic;
import io.culver.operations.access.AddAdministrator;
import io.culver.operations.access.Callers;
import io.culver.operations.api.Caller;
import io.culver.operations.api.Catalog;
import io.culver.operations.api.Operation;
import io.culver.operations.api.OperationType;
import io.culver.operations.api.OutsideAddresses;
import io.culver.operations.api.Parts;
import io.culver.operations.api.Services;
import io.culver.operations.api.StoredFile;
import io.culver.operations.api.StoredFiles;
import io.culver.operations.api.Surroundings;
import io.culver.operations.api.TaskStarter;
import io.culver.operations.api.TextForms;
import io.culver.operations.file.FileTopic;
import io.culver.operations.transfer.TransferTopic;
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
import java.util.ArrayList;
import java.util.List;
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

    final Services on;
    private final MailboxService service;
    private final Server server;
    private final ManagedChannel channel;
    private final Parts parts;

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
                        QuotaLimits.NONE);
        service =
                new MailboxService(
                        config,
                        store,
                        new SearchServiceClient(Nodes.one(channel)),
                        clock,
                        new SecureRandom(),
                        new SimpleMeterRegistry(),
                        TracerProvider.noop().get("test"));
        var token = AdministrationToken.of(Secret.of("token"));
        server =
                InProcessServerBuilder.forName(name)
                        .addServices(service.administrationServices(token))
                        .executor(service.threads())
                        .build()
                        .start();
        Channel own =
                ClientInterceptors.intercept(
                        ClientInterceptors.intercept(channel, token.toClientInterceptor()), calls);
        var given = new ArrayList<>(service.parts());
        given.addAll(
                List.of(
                        this,
                        new OutsideAddresses(List.of()),
                        new Surroundings(data, () -> own, Nodes.one(channel), Optional.empty()),
                        new Catalog(
                                Stream.concat(
                                                Stream.of(new OperationType(Count.class)),
                                                Operations.ALL.stream())
                                        .toList())));
        parts = new Parts(given);
        List.of(new AccessTopic(), new FileTopic(), new TaskTopic(), new TransferTopic())
                .forEach(it -> it.addTo(parts));
        on = new Services(parts, Caller.OPERATOR);
    }

    void awaitPermit() {
        eventually(() -> Context.current().isCancelled() || permits.tryAcquire());
        RuntimeException failure = failures.poll();
        if (failure != null) {
            throw failure;
        }
    }

    void round() {
        var _ = parts.get(TaskRunner.class).round(true);
    }

    <R extends Record> R run(Caller caller, Operation<R> operation) {
        parts.get(Access.class).check(operation, on.as(caller));
        return operation.run(on.as(caller));
    }

    long start(Caller caller, Operation<?> operation) {
        if (operation instanceof Count count) {
            var _ = on.accounts().findOrAdd(count.account());
        }
        parts.get(Access.class).check(operation, on.as(caller));
        return parts.get(TaskStarter.class).start(operation, on.as(caller));
    }

    Task show(long number) {
        return run(Caller.OPERATOR, new ShowTask(number));
    }

    /** Makes rounds until the task has ended. */
    Task finish(long number) {
        eventually(() -> {
            round();
            return show(number).state().hasEnded();
        });
        return show(number);
    }

    Caller user(String name) {
        AccountId id = on.accounts().findOrAdd(new LoginName(name)).account();
        return parts.get(Callers.class).byKey("user " + id + " " + name).orElseThrow();
    }

    Caller administrator(String name, String... domains) {
        var add =
                AddAdministrator.of(
                        new LoginName(name),
                        Stream.of(domains).map(DomainName::new).toList(),
                        false,
                        false,
                        Optional.empty());
        return parts.get(Callers.class).byToken(TextForms.format(add.run(on).token()));
    }

    StoredFile upload(String name, byte[] octets) {
        try (StoredFiles.Writer file = parts.get(StoredFiles.class).create(Caller.OPERATOR, name)) {
            file.write(octets, 0, octets.length);
            return file.finish();
        }
    }

    /** Stops cleanly. */
    void stop() {
        parts.close();
        channel.shutdownNow();
        server.shutdownNow();
        service.close();
    }
}
