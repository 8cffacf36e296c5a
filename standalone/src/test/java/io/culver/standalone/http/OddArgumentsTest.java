package io.culver.standalone.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.http.api.Route;
import io.culver.model.LoginName;
import io.culver.node.frame.api.Field;
import io.culver.node.frame.api.TextForms;
import io.culver.standalone.StoreKeys;
import io.culver.standalone.http.ServedApi.Answer;
import io.culver.standalone.server.LoggedLines;
import io.culver.testkit.proof.Proof;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each argument of each route in turn has a value that no program would send on purpose. */
@Proof
class OddArgumentsTest {
    private static final List<Object> TEXTS =
            List.of("", "a\0\r\n\ud800", "9".repeat(18), "\u4e00".repeat(1500));
    private static final List<Object> TIMES =
            List.of("-292275054-01-01T00:00:00Z", "+292278993-01-01T00:00:00Z");
    private static final List<Object> NUMBERS = List.of(-1, Long.MAX_VALUE);

    /** What a refusal may have: between processes, it must fit into the trailers. */
    private static final int DETAIL_LENGTH = 810;

    /** A node would connect to these. */
    private static final Set<String> HOSTS = Set.of("address", "to", "pop3From", "sieveFrom");

    @TempDir private static Path data;
    private static TwoDomains domains;
    private static SampleArguments samples;

    private final LoggedLines log = new LoggedLines("TEXT");

    static List<Named<Route>> routes() {
        return AccessMatrixTest.routes();
    }

    @BeforeAll
    static void start() throws IOException {
        domains = new TwoDomains(data, StoreKeys.MEMORY);
        samples = new SampleArguments(domains);
    }

    @AfterAll
    static void stop() {
        domains.close();
    }

    @BeforeEach
    void listen() {
        log.listen();
    }

    @AfterEach
    void leave() {
        log.leave();
    }

    @ParameterizedTest
    @MethodSource("routes")
    void isNoFaultOfCulver(Route route) {
        String account = route.type().description().reads() ? TwoDomains.ADA : domains.scratch();
        List<String> faults = new ArrayList<>();
        for (Field field : route.type().arguments()) {
            for (Object value : values(field)) {
                Map<String, Object> arguments = samples.own(route, account);
                arguments.put(field.name(), field.isList() ? List.of(value, value) : value);
                if (field.name().equals("password")) {
                    arguments.remove("hash");
                }
                Answer answer =
                        domains.api.awaited(
                                domains.root,
                                domains.api.call(
                                        domains.api.request(domains.root, ""), route, arguments));
                if (answer.status() >= 500
                        || answer.body().contains("a fault of Culver")
                        || answer.json().path("detail").asString().length() > DETAIL_LENGTH) {
                    faults.add(field.name() + ": " + answer.body());
                }
            }
        }
        assertEquals(List.of(), faults);
        assertEquals(List.of(), log.containing(" ERROR "));
    }

    private static List<Object> values(Field field) {
        Class<?> type = field.type();
        boolean isHost =
                HOSTS.contains(field.name())
                        || (field.name().equals("from") && type == String.class);
        if (isHost || type == boolean.class || type.isEnum()) {
            return List.of();
        }
        if (!TextForms.has(type)) {
            return NUMBERS;
        }
        if (type == Instant.class) {
            return TIMES;
        }
        return type == LoginName.class ? List.of() : TEXTS; // all routes read names alike
    }
}
