package io.culver.imap.grpc;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.culver.model.AccountId;
import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.model.login.Identity;
import io.culver.model.login.LoginClient;
import io.culver.model.login.SessionEndReason;
import io.culver.model.login.SessionFilter;
import io.culver.proto.SessionCodec;
import io.culver.proto.mailbox.v1.DirectoryGrpc;
import io.culver.proto.mailbox.v1.Grant;
import io.culver.proto.mailbox.v1.RenewRequest;
import io.culver.proto.mailbox.v1.RenewResponse;
import io.culver.proto.mailbox.v1.SessionQuery;
import io.culver.proto.routing.Nodes;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.StreamObserver;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;

class GrantedLoginsTest {
    private static final AccountId ACCOUNT = new AccountId(new UUID(1, 2));

    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final RenewingService service = new RenewingService();
    private final List<GrantedLogin> renewed = new CopyOnWriteArrayList<>();
    private Server server;
    private ManagedChannel channel;
    private GrantedLogins logins;

    /** Renews all grants but the refused ones. Each new grant is due for renewal at once. */
    private static final class RenewingService extends DirectoryGrpc.DirectoryImplBase {
        private final Set<ByteString> refused = ConcurrentHashMap.newKeySet();
        private final AtomicInteger failures = new AtomicInteger();

        @Override
        public void renew(RenewRequest request, StreamObserver<RenewResponse> response) {
            if (failures.getAndDecrement() > 0) {
                response.onError(Status.UNAVAILABLE.asRuntimeException());
                return;
            }
            var grants = RenewResponse.newBuilder();
            for (ByteString token : request.getTokensList()) {
                grants.addGrants(
                        refused.contains(token) ? Grant.getDefaultInstance() : grant(token));
            }
            response.onNext(grants.build());
            response.onCompleted();
        }
    }

    @BeforeEach
    void start() throws IOException {
        String name = UUID.randomUUID().toString();
        server = InProcessServerBuilder.forName(name).addService(service).build().start();
        channel = InProcessChannelBuilder.forName(name).build();
        logins =
                new GrantedLogins(
                        Nodes.one(channel),
                        timer,
                        Duration.ofMillis(1),
                        renewed::add,
                        new SimpleMeterRegistry());
    }

    @AfterEach
    void stop() {
        timer.shutdownNow();
        channel.shutdownNow();
        server.shutdownNow();
    }

    private static Grant grant(ByteString token) {
        return Grant.newBuilder().setToken(token).build();
    }

    private static GrantedLogin login(String token, String credential) {
        return new GrantedLogin(
                new Identity(ACCOUNT, new LoginName("ada"), credential),
                new LoginClient(InetAddress.getLoopbackAddress(), "PLAIN", "", ""),
                "ada",
                grant(ByteString.copyFromUtf8(token)),
                System.nanoTime(),
                Clock.systemUTC());
    }

    @RepeatedTest(20) // renewals race the login that is closed
    void renewsGrantsUntilTheServiceRefuses() {
        service.failures.set(3);
        List<SessionEndReason> ends = new CopyOnWriteArrayList<>();
        GrantedLogin first = login("first", "password");
        GrantedLogin second = login("second", "password");
        logins.begin(first, "1", ends::add);
        var open = logins.begin(second, "2", ends::add);
        eventually(() -> renewed.contains(first) && renewed.contains(second));
        open.close();
        renewed.clear();
        // The second renewal of these began after the login was closed.
        eventually(() -> Collections.frequency(renewed, first) >= 2);
        service.refused.add(first.token());
        service.refused.add(second.token());
        eventually(() -> !ends.isEmpty());
        assertEquals(List.of(SessionEndReason.EXPIRED), ends);
    }

    /** The service ends a login before the front end knows that it has succeeded. */
    @Test
    void endsLoginsThatWereInProgress() {
        GrantedLogin byPassword = login("first", "password");
        GrantedLogin byOther = login("second", "app-1");
        var filter = new SessionFilter.OfCredential(ACCOUNT, "password");
        logins.end(filter, SessionEndReason.NEW_PASSWORD);

        List<SessionEndReason> ends = new ArrayList<>();
        logins.begin(byOther, "2", ends::add);
        assertEquals(List.of(), ends);
        logins.begin(byPassword, "1", ends::add);
        assertEquals(List.of(SessionEndReason.NEW_PASSWORD), ends);
        logins.begin(login("third", "password"), "3", ends::add);
        assertEquals(1, ends.size());
    }

    @Test
    void listsAllLoginsPageByPage() {
        for (int i = 0; i < 1_200; i++) {
            logins.begin(login("token", "password"), "session-" + i, _ -> {});
        }
        Set<String> names = ConcurrentHashMap.newKeySet();
        long after = 0;
        int pages = 0;
        do {
            var page = logins.page(query(after));
            assertTrue(page.getSessionsCount() <= 500);
            page.getSessionsList().forEach(it -> names.add(it.getName()));
            after = page.getNext();
            pages++;
        } while (after != 0);
        assertEquals(1_200, names.size());
        assertEquals(3, pages);
    }

    @Test
    void sendsOnlyARangeOfTheWantedDomains() {
        var client = new LoginClient(InetAddress.getLoopbackAddress(), "PLAIN", "", "");
        List<String> users = List.of("ada@a.example", "bob@b.example", "cy");
        for (int i = 2_999; i >= 1_000; i--) {
            var identity = new Identity(ACCOUNT, new LoginName(users.get(i % 3)), "password");
            var login =
                    new GrantedLogin(
                            identity,
                            client,
                            "ada",
                            grant(ByteString.copyFromUtf8("token")),
                            System.nanoTime(),
                            Clock.systemUTC());
            logins.begin(login, Integer.toString(i), _ -> {});
        }
        Set<DomainName> own = Set.of(new DomainName("a.example"));

        assertEquals(
                List.of("1200", "1203", "1206"),
                names(new SessionFilter.Range("1200", 3, own, false)));
        assertEquals(
                List.of("1200", "1202", "1203"),
                names(new SessionFilter.Range("1200", 3, own, true)));
        assertEquals("2001", names(new SessionFilter.Range("", 1_002, Set.of(), true)).getLast());
    }

    private List<String> names(SessionFilter filter) {
        var page =
                logins.page(
                        SessionQuery.newBuilder().setFilter(SessionCodec.encode(filter)).build());
        assertEquals(0, page.getNext());
        return page.getSessionsList().stream().map(it -> it.getName()).toList();
    }

    private static SessionQuery query(long after) {
        return SessionQuery.newBuilder()
                .setFilter(SessionCodec.encode(new SessionFilter.All()))
                .setAfter(after)
                .build();
    }
}
