package io.culver.standalone.operator;

import io.culver.accounts.store.DirectorySlice;
import io.culver.accounts.store.Registry;
import io.culver.mailbox.MailboxService;
import io.culver.mailbox.limits.ObjectLimits;
import io.culver.mailbox.owner.Pause;
import io.culver.mailbox.peer.SweepShare;
import io.culver.mailbox.round.Pass;
import io.culver.mailbox.round.Round;
import io.culver.mailbox.store.CoreSections;
import io.culver.mailbox.upkeep.SweepRounds;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.model.Secret;
import io.culver.node.MailboxNode;
import io.culver.node.Operations;
import io.culver.node.frame.access.LogIn;
import io.culver.node.frame.api.Caller;
import io.culver.node.frame.api.Field;
import io.culver.node.frame.api.RecordJson;
import io.culver.node.frame.api.TextForms;
import io.culver.node.frame.grpc.OperationsClient;
import io.culver.testkit.Eventually;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * One of two sites that differ only by legal holds. Callers reach it with their tokens, as through
 * an HTTP front end.
 */
final class Twin implements AutoCloseable {
    private static final Pattern AGE = Pattern.compile(" age=(\\d+)");

    static final JsonMapper JSON = new JsonMapper();

    /** Rounds that come more often run by themselves while a seed runs. */
    private static final Duration RARE = Duration.ofMinutes(5);

    final Site site;

    /** By the caller's name. */
    final Map<String, String> tokens = new HashMap<>();

    /** The accounts that it has had. Twins have them in the same order, with other ids. */
    final List<AccountId> accounts = new ArrayList<>();

    final UndatedBucket bucket = new UndatedBucket();
    private final List<String> keys;
    private Server door;
    private ManagedChannel channel;

    /** Something that is done to a twin. */
    interface Action {
        void on(Twin twin) throws IOException;
    }

    Twin(Path data, Clock clock, Path keyFile, MasterKeyFile masters) throws IOException {
        keys =
                List.of(
                        masters.settings(
                                false,
                                "site.port=",
                                "site.pause=10s",
                                "pop3.enabled=false",
                                "mailbox.swept-accounts-per-second=0",
                                "objects.endpoint=" + bucket.endpoint(),
                                "objects.keys=" + keyFile));
        site = new Site(data, clock, keys.toArray(String[]::new));
        connect();
    }

    private void connect() throws IOException {
        String name = InProcessServerBuilder.generateName();
        door =
                InProcessServerBuilder.forName(name)
                        .executor(core().threads())
                        .addServices(node().services())
                        .build()
                        .start();
        channel = InProcessChannelBuilder.forName(name).directExecutor().build();
    }

    private void disconnect() {
        channel.shutdownNow();
        door.shutdownNow();
    }

    /** Runs an action that starts the server anew. */
    void restartBy(Action action) throws IOException {
        disconnect();
        action.on(this);
        connect();
    }

    void restart(String... more) throws IOException {
        String[] all = Stream.concat(keys.stream(), Stream.of(more)).toArray(String[]::new);
        restartBy(_ -> site.restart(all));
    }

    /** Ends the weeks after a jump of the clock in which a short keep does not hold. */
    void ageLastGap() {
        long weeks = ObjectLimits.OTHER_COPY.toSeconds();
        Registry registry = site.registry();
        Eventually.eventually(() -> {
            core().heartbeat().renew();
            var row = registry.find(CoreSections.STORE.at().text(), "heartbeat").orElseThrow();
            String aged =
                    AGE.matcher(new String(row.value().toArray(), StandardCharsets.US_ASCII))
                            .replaceFirst(it -> " age=" + (Long.parseLong(it.group(1)) + weeks));
            return registry.replace(row, Octets.wrap(aged.getBytes(StandardCharsets.US_ASCII)));
        });
    }

    MailboxNode node() {
        return site.server().node().orElseThrow();
    }

    MailboxService core() {
        return node().core();
    }

    OperationsClient client(String caller) {
        return OperationsClient.of(
                _ -> channel,
                Optional.ofNullable(tokens.get(caller)),
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 1));
    }

    /** Returns the result, the ended task, or an object with the field {@code refused}. */
    JsonNode call(String caller, String command, Map<String, ?> arguments) {
        try {
            OperationsClient.Reply reply =
                    client(caller)
                            .open(
                                    Operations.named(command).orElseThrow(),
                                    JSON.writeValueAsString(arguments))
                            .last()
                            .orElseThrow();
            return reply.task() == 0 ? JSON.readTree(reply.result()) : await(caller, reply.task());
        } catch (MailException refusal) {
            return JSON.createObjectNode()
                    .put("refused", refusal.error() + ": " + refusal.getMessage());
        }
    }

    private JsonNode await(String caller, long task) {
        JsonNode shown;
        do {
            shown = call(caller, "task wait", Map.of("task", task));
        } while (shown.path("state").asString().matches("waiting|running"));
        return shown;
    }

    static boolean isDone(JsonNode answer) {
        return !answer.has("refused") && !answer.path("state").asString().equals("failed");
    }

    /** Runs {@code administrator add} or {@code renew} as the operator, and keeps the token. */
    void administrator(String verb, String name, Map<String, ?> options) {
        ObjectNode arguments = JSON.<ObjectNode>valueToTree(options).put("name", name);
        var operation =
                RecordJson.readArguments(
                        Operations.named("administrator " + verb).orElseThrow(),
                        arguments.toString());
        Record result = node().dispatcher().run(operation, Caller.OPERATOR);
        tokens.put(name, TextForms.format(Field.valuesOf(result, "token").getFirst()));
    }

    /** Logs a user in to the console. */
    void logIn(String name) {
        var login =
                new LogIn(
                        Optional.of(new LoginName(name)),
                        Secret.of(Site.PASSWORD),
                        Optional.empty());
        tokens.put(name, TextForms.format(client("").run(login).token()));
    }

    /** Takes one pass of each round that would have run in the time that the clock has skipped. */
    void runRounds() {
        node().rounds().stream()
                .filter(it -> it.period().compareTo(RARE) >= 0)
                .forEach(this::runOnce);
    }

    /** One round of sweeping over all accounts, also deleted ones. */
    void sweep() {
        MailboxService core = core();
        var sweeps =
                new SweepRounds(
                        core.accounts().store().directory(),
                        core.hooks()::sweep,
                        core.removal(),
                        core.node().peers(),
                        core.node().clock(),
                        Duration.ZERO,
                        site.meters());
        DirectorySlice.ALL.forEach(it -> sweeps.sweep(it, SweepShare.ALL, _ -> {}));
    }

    private void runOnce(Round round) {
        var hasRun = new AtomicBoolean();
        Consumer<Pass> once =
                pass -> {
                    try {
                        round.work().accept(pass);
                    } finally {
                        hasRun.set(true);
                    }
                };
        Pause endsAfterwards =
                _ -> {
                    if (hasRun.get()) {
                        throw new CancellationException();
                    }
                };
        core().node()
                .rounds()
                .run(Round.every(round.period(), round.name(), once).waitingBy(endsAfterwards));
    }

    @Override
    public void close() {
        disconnect();
        site.close();
        bucket.close();
    }
}
