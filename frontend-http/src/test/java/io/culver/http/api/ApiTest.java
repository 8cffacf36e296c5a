package io.culver.http.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.http.web.HttpLimits;
import io.culver.http.web.Request;
import io.culver.http.web.Response;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.testkit.ManualClock;
import io.culver.testkit.WrongClock;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The limits of calls, which hold before a mailbox node is called. */
class ApiTest {
    private final ManualClock clock = new ManualClock();
    private final WrongClock machine = new WrongClock(clock);
    private int forwarded;
    private final Api api =
            new Api(
                    (_, token) -> {
                        forwarded++;
                        throw new MailException(
                                token.equals(Optional.of("valid"))
                                        ? MailError.CANNOT
                                        : MailError.AUTHENTICATION_FAILED,
                                "by the node");
                    },
                    100,
                    machine.ofNewProcess());

    @Test
    void forwardsAHundredOfTenThousandCallsASecond() {
        for (int i = 0; i < 100_000; i++) {
            var _ = status("valid", "192.0.2.1");
            clock.advance(Duration.ofNanos(100_000));
        }

        assertEquals(100 + 10 * 100, forwarded, 1, "the first burst, and ten seconds");
    }

    @Test
    void aClockThatIsSetBackLocksNobodyOut() {
        assertEquals(409, status("valid", "192.0.2.1"));
        machine.setAhead(Duration.ofMinutes(-10));
        clock.advance(Duration.ofSeconds(1));

        assertEquals(409, status("valid", "192.0.2.1"));
    }

    @Test
    void saysWhenToCallAgain() {
        IntStream.range(0, 100).forEach(_ -> assertEquals(409, status("valid", "192.0.2.1")));

        Response refused = api.answer(request("valid", "192.0.2.2"));

        assertEquals(429, refused.status());
        assertTrue(refused.headers().contains(Map.entry("Retry-After", "1")));
    }

    @Test
    void limitsWrongTokensOfAnAddressButNotItsValidOne() {
        assertEquals(409, status("valid", "192.0.2.1"));
        for (int i = 0; i < 1000; i++) {
            assertEquals(
                    i < HttpLimits.WRONG_TOKENS_PER_SECOND ? 401 : 429,
                    status("wrong-" + i % 30, "192.0.2.1"));
        }

        assertEquals(409, status("valid", "192.0.2.1"));
        assertEquals(401, status("wrong", "192.0.2.2"));
    }

    private int status(String token, String address) {
        return api.answer(request(token, address)).status();
    }

    private static Request request(String token, String address) {
        return new Request(
                "GET",
                "/api/v1/caller/show",
                Map.of(),
                Map.of("authorization", "Bearer " + token),
                InputStream.nullInputStream(),
                new InetSocketAddress(InetAddress.ofLiteral(address), 1),
                true);
    }
}
