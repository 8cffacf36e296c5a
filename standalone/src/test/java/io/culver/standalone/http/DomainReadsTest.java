package io.culver.standalone.http;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.AccountStore;
import io.culver.accounts.store.Registry;
import io.culver.accounts.store.SharingRecords;
import io.culver.http.api.Route;
import io.culver.http.console.Console;
import io.culver.http.web.Request;
import io.culver.http.web.Response;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.embedded.EmbeddedStore;
import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.model.DomainName;
import io.culver.model.GroupName;
import io.culver.model.LoginName;
import io.culver.model.MailException;
import io.culver.node.MailboxNode;
import io.culver.node.NodeCatalogue;
import io.culver.node.admin.group.AddToGroup;
import io.culver.node.feature.webhook.AddReceiver;
import io.culver.node.feature.webhook.ReceiverName;
import io.culver.node.frame.access.AddAdministrator;
import io.culver.node.frame.api.Caller;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.OperationType;
import io.culver.node.frame.api.RecordJson;
import io.culver.node.frame.api.TextForms;
import io.culver.node.frame.grpc.OperationsClient;
import io.culver.standalone.BareNode;
import io.culver.storage.embedded.EmbeddedConfig;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.io.file.PathUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Each route reads the same for a domain's administrator, however much other domains have. The
 * console calls only these operations.
 */
@Tag("slow")
class DomainReadsTest {
    private static final int OTHERS = 150;

    /** The routes that succeed with the samples. Most others are for the operator alone. */
    private static final int DONE = 84;

    /** Calls of the store and their rows. */
    private final AtomicLong reads = new AtomicLong();

    private final Set<String> sections = ConcurrentHashMap.newKeySet();

    @Test
    void noRouteReadsOtherDomains(@TempDir Path folder) throws IOException {
        Map<OperationType, String> calls = new LinkedHashMap<>();
        String token;
        try (var domains = new TwoDomains(folder.resolve("alone"), Map.of())) {
            token = domains.api.administrator("panel", false, false, TwoDomains.OWN);
            var samples = new SampleArguments(domains);
            for (Route route : Route.all()) {
                if (!route.isStream()) {
                    String account =
                            route.type().description().reads() ? TwoDomains.ADA : domains.scratch();
                    calls.put(
                            route.type(),
                            ServedApi.JSON.writeValueAsString(samples.own(route, account)));
                }
            }
        }
        PathUtils.copyDirectory(folder.resolve("alone/store"), folder.resolve("crowded"));

        Map<String, String> alone = measure(folder.resolve("alone/store"), 1, token, calls);
        Map<String, String> crowded = measure(folder.resolve("crowded"), OTHERS, token, calls);

        assertAll(
                alone.keySet().stream()
                        .map(it -> () -> assertEquals(alone.get(it), crowded.get(it), it)));
        assertTrue(
                alone.values().stream().filter(it -> it.startsWith("done")).count() >= DONE,
                alone::toString);
        assertEquals(
                List.of(),
                sections.stream().filter(it -> NodeCatalogue.ALL.find(it).isEmpty()).toList());
    }

    /** Both sizes are beyond the 1,000 accounts that the page examines. */
    @Test
    void theFirstPageReadsNoMoreOfMoreAccounts() throws IOException {
        Clock clock = Clock.fixed(Instant.now(), ZoneOffset.UTC);
        String name = InProcessServerBuilder.generateName();
        var channel = InProcessChannelBuilder.forName(name).build();
        try (var bare = new BareNode(counting(MemoryStore.open()), clock)) {
            MailboxNode node = bare.node();
            var server =
                    InProcessServerBuilder.forName(name)
                            .executor(node.core().threads())
                            .addServices(node.services())
                            .build()
                            .start();
            var root =
                    AddAdministrator.of(
                            new LoginName("root"), List.of(), false, false, Optional.empty());
            String token = TextForms.format(node.dispatcher().run(root, Caller.OPERATOR).token());
            var console =
                    new Console(
                            (from, key) -> OperationsClient.of(_ -> channel, key, from.client()),
                            clock);
            var request =
                    new Request(
                            "GET",
                            "/attention",
                            Map.of(),
                            Map.of("cookie", "culver-login=" + token),
                            InputStream.nullInputStream(),
                            new InetSocketAddress(InetAddress.getLoopbackAddress(), 1),
                            false);
            List<Long> counts = new ArrayList<>();
            for (String half : List.of("a", "b")) {
                for (int i = 0; i < 1_100; i++) {
                    node.core().accounts().accounts().findOrAdd(new LoginName(half + i));
                }
                IntStream.range(0, 12).forEach(it -> addDomain(node, half + it + ".example"));
                var body = (Response.Whole) console.answer(request).body();
                String page = new String(body.octets().toArray(), StandardCharsets.UTF_8);
                assertTrue(
                        page.contains("Deliveries") && !page.contains("Could not be checked"),
                        page);
                reads.set(0);
                assertEquals(200, console.answer(request).status());
                counts.add(reads.get());
            }
            server.shutdownNow();
            // Each section of the receivers' domains returns its first page, and 12 more are in
            // them.
            assertTrue(
                    counts.getLast() <= counts.getFirst() + 12 && counts.getLast() < 1_500,
                    counts::toString);
        } finally {
            channel.shutdownNow();
        }
    }

    private Map<String, String> measure(
            Path directory, int others, String token, Map<OperationType, String> calls) {
        try (Store store = EmbeddedStore.open(EmbeddedConfig.in(directory));
                var bare =
                        new BareNode(counting(store), Clock.fixed(Instant.now(), ZoneOffset.UTC))) {
            MailboxNode node = bare.node();
            IntStream.range(0, others).forEach(it -> addDomain(node, it + ".example"));
            Caller caller = node.access().callers().byToken(token);
            Map<String, String> found = new TreeMap<>();
            calls.forEach((type, arguments) -> {
                reads.set(0);
                found.put(type.name(), outcome(node, caller, type, arguments) + " after " + reads);
            });
            return found;
        }
    }

    private static String outcome(
            MailboxNode node, Caller caller, OperationType type, String arguments) {
        try {
            Operation<?, ?> operation = RecordJson.readArguments(type, arguments);
            node.access().access().check(operation, caller);
            node.dispatcher().run(operation, caller);
            return "done";
        } catch (MailException refusal) {
            return refusal.error().name();
        }
    }

    private static void addDomain(MailboxNode node, String name) {
        var domain = new DomainName(name);
        var user = new LoginName("user@" + name);
        node.core().accounts().accounts().findOrAdd(user);
        Stream.<Operation<?, ?>>of(
                        new AddToGroup(new GroupName("staff@" + name), user),
                        AddAdministrator.of(user, List.of(domain), false, false, Optional.empty()),
                        new AddReceiver(
                                new ReceiverName("hook"),
                                Optional.of(domain),
                                List.of(),
                                Optional.empty()))
                .forEach(it -> node.dispatcher().run(it, Caller.OPERATOR));
    }

    private Store counting(Store all) {
        AccountStore it = all.accounts();
        var accounts =
                new AccountStore(
                        counting(AccountDirectory.class, it.directory()),
                        it.credentials(),
                        it.logins(),
                        it.grants(),
                        counting(SharingRecords.class, it.sharing()),
                        counting(Registry.class, it.registry()));
        return new Store(
                all.accountLog(),
                all.snapshots(),
                all.messages(),
                all.blobs(),
                all.indexManifests(),
                all.parcels(),
                all.retentions(),
                all.uidls(),
                all.expiries(),
                all.positions(),
                all.marks(),
                accounts,
                all.disk(),
                all.backup(),
                all.lostChanges(),
                Optional.empty(),
                all.layout(),
                () -> {});
    }

    private <T> T counting(Class<T> port, T stored) {
        return port.cast(
                Proxy.newProxyInstance(
                        port.getClassLoader(),
                        new Class<?>[] {port},
                        (_, method, arguments) -> {
                            if (Thread.currentThread().getName().startsWith("round-")) {
                                return method.invoke(stored, arguments);
                            }
                            if (port == Registry.class) {
                                sections.add(
                                        arguments[0] instanceof Registry.Row row
                                                ? row.section()
                                                : arguments[0].toString());
                            }
                            Arrays.setAll(
                                    arguments,
                                    i ->
                                            arguments[i] instanceof Consumer<?> visitor
                                                    ? visitor.andThen(_ -> reads.incrementAndGet())
                                                    : arguments[i]);
                            Object result = method.invoke(stored, arguments);
                            reads.addAndGet(
                                    switch (result) {
                                        case AccountDirectory.Page page -> page.entries().size();
                                        case List<?> rows -> rows.size();
                                        case null, default -> 1;
                                    });
                            return result;
                        }));
    }
}
