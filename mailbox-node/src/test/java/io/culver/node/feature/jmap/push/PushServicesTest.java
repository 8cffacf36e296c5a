package io.culver.node.feature.jmap.push;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.email.PushSubscription;
import io.culver.model.login.Identity;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** What real push services need, at one on loopback. */
class PushServicesTest extends PushFixture {
    private static final AccountId USER = new AccountId(new UUID(1, 1));
    private static final PushSubscription TERMS =
            new PushSubscription("P1", "d", "", Instant.MAX, List.of(PushSubscription.ALL));

    private final List<Headers> calls = new CopyOnWriteArrayList<>();
    private volatile int status = 201;
    private HttpServer service;
    private List<StoredPush> devices;

    @BeforeEach
    void startService() throws IOException {
        service =
                HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        service.createContext("/", this::answer);
        service.start();
        var target =
                new PushSubscription.Target(
                        "http://127.0.0.1:" + service.getAddress().getPort() + "/secret", "", "");
        devices =
                List.of(
                        new StoredPush(
                                TERMS,
                                target,
                                "",
                                "",
                                "mailto:postmaster@localhost",
                                Optional.empty(),
                                Optional.empty()));
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            var _ = exchange.getRequestBody().readAllBytes();
            calls.add(exchange.getRequestHeaders());
            exchange.sendResponseHeaders(status, -1);
        }
    }

    @AfterEach
    void stopService() {
        service.stop(0);
    }

    private void pass(OwedPushes owed, String... types) {
        owed.add(devices, Set.of(types));
        owed.sendDue(devices, _ -> "1");
    }

    private String header(String name, AccountId account, String... types) {
        pass(new OwedPushes(subscriptions, USER, account), types);
        return Objects.requireNonNullElse(calls.removeLast().getFirst(name), "");
    }

    @Test
    void newMailIsUrgentAndASubscriptionHasOneTopic() {
        assertEquals("", header("Topic", USER, "Email", "EmailDelivery"));
        assertEquals("high", header("Urgency", USER, "Email", "EmailDelivery"));
        assertEquals("", header("Urgency", USER, "Email"));
        assertNotEquals("", header("Topic", USER, "Email", "Mailbox", "Thread"));
        assertEquals("", header("Topic", USER, "Email", "Quota"));
        assertEquals("", header("Topic", new AccountId(new UUID(2, 2)), "Email"));
    }

    @Test
    void aTokenHasTheServersContactAndIsUsedForHours() {
        String first = header("Authorization", USER, "Email");
        String claims =
                new String(
                        Base64.getUrlDecoder().decode(first.split("\\.", -1)[1]),
                        StandardCharsets.UTF_8);
        assertTrue(claims.contains(CONTACT), claims);
        clock.advance(PushLimits.TOKEN_USE.minusSeconds(1));
        assertEquals(first, header("Authorization", USER, "Email"));
        clock.advance(Duration.ofSeconds(2));
        assertNotEquals(first, header("Authorization", USER, "Email"));
    }

    @Test
    void afterAnHourOf507TheNextMailIsPushedAtOnce() {
        var owed = new OwedPushes(subscriptions, USER, USER);
        status = 507;
        for (int second = 0; second < 3_600; second++) {
            if (second % 360 == 0) {
                pass(owed, "EmailDelivery");
            } else {
                pass(owed);
            }
            clock.advance(Duration.ofSeconds(1));
        }
        assertEquals(10 * PushLimits.ATTEMPTS, calls.size());
        assertEquals(10, pushes(node, "dropped"));

        status = 201;
        pass(owed, "EmailDelivery");
        assertEquals(1, pushes(node, "sent"));
        assertTrue(owed.isEmpty());
    }

    @Test
    void logsHostAndStatusOnceAMinute() {
        var log = (Logger) LoggerFactory.getLogger(RefusalLog.class);
        var lines = new ListAppender<ILoggingEvent>();
        lines.start();
        log.setLevel(Level.WARN);
        log.addAppender(lines);
        status = 403;
        try {
            for (int i = 0; i < 4; i++) {
                pass(new OwedPushes(subscriptions, USER, USER), "Email");
                clock.advance(Duration.ofSeconds(25));
            }
        } finally {
            log.detachAppender(lines);
            log.setLevel(null);
        }
        assertEquals(
                Collections.nCopies(2, "[host=\"127.0.0.1\", reason=\"status 403\"]"),
                List.copyOf(lines.list).stream()
                        .map(it -> it.getKeyValuePairs().toString())
                        .filter(it -> it.contains("403"))
                        .toList());
    }

    @Test
    void aSubscriptionEndsWhenItsCodeWasRefusedSevenTimes() {
        var user =
                new Identity(
                        node.accounts().find(node.add("ada")),
                        new LoginName("ada"),
                        Identity.PASSWORD);
        var _ = subscriptions.create(user, TERMS, new PushSubscription.Target(url, key, AUTH));
        eventually(() -> {
            clock.advance(Duration.ofSeconds(2));
            return pushes(node, "dropped") == 1;
        });
        assertEquals(PushLimits.ATTEMPTS, pushes(node, "refused"));
        assertEquals(List.of(), subscriptions.of(user));
    }
}
