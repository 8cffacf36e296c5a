package io.culver.standalone.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.http.api.Route;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Field;
import io.culver.node.frame.api.Right;
import io.culver.standalone.StoreKeys;
import io.culver.standalone.http.ServedApi.Answer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Every route, called by every kind of caller. The calls are made from the operations' records, so
 * a new one is tested without a line here.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class AccessMatrixTest {
    private TwoDomains domains;
    private SampleArguments samples;
    private String administrator;
    private String support;
    private String reader;
    private String user;
    private List<String> otherState;
    private int calls;

    static List<Named<Route>> routes() {
        return Route.all().stream().map(it -> Named.of(it.path(), it)).toList();
    }

    Map<String, Object> store() {
        return StoreKeys.MEMORY;
    }

    @BeforeAll
    void start(@TempDir Path data) throws IOException {
        domains = new TwoDomains(data, store());
        samples = new SampleArguments(domains);
        administrator = domains.api.administrator("panel", false, false, TwoDomains.OWN);
        support = domains.api.administrator("desk", true, false, TwoDomains.OWN);
        reader = domains.api.administrator("reader", false, true);
        user = domains.api.logIn(TwoDomains.BOB, ServedApi.PASSWORD);
        otherState = domains.otherState();
    }

    @AfterAll
    void changedNothingOfTheOtherDomain() {
        try {
            assertEquals(otherState, domains.otherState());
        } finally {
            domains.close();
        }
    }

    @ParameterizedTest
    @MethodSource("routes")
    void needsAToken(Route route) {
        assertEquals(401, call("", route, samples.own(route, TwoDomains.ADA)).status());
    }

    @ParameterizedTest
    @MethodSource("routes")
    void letsAReaderOnlyRead(Route route) {
        Answer answer = call(reader, route, samples.own(route, TwoDomains.ADA));

        if (!route.type().description().reads()) {
            assertEquals(403, answer.status(), answer.body());
        }
        assertTrue(answer.status() < 500, answer.body());
    }

    @ParameterizedTest
    @MethodSource("routes")
    void keepsAUserToTheirAccount(Route route) {
        Map<String, Object> arguments = samples.own(route, TwoDomains.ADA);
        Answer answer = call(user, route, arguments);

        if (arguments.containsValue(TwoDomains.ADA)
                || route.type().description().right() != Right.TOKEN) {
            assertTrue(
                    answer.status() == 403 || !answer.body().matches(".*(ada|zed)@.*"),
                    answer.body());
            assertTrue(
                    answer.status() == 403 || !arguments.containsValue(TwoDomains.ADA),
                    answer.body());
        }
        assertFalse(answer.body().contains(TwoDomains.MARK), answer.body());
    }

    /** Each name in turn is one of the other domain. The answer does not say whether it exists. */
    @ParameterizedTest
    @MethodSource("routes")
    void refusesNamesOfTheOtherDomain(Route route) {
        for (Field field :
                route.type().arguments().stream().filter(SampleArguments::isName).toList()) {
            String expected = refusal(route, field, SampleArguments.missing(field));
            for (Object other : samples.others(field)) {
                String refusal = refusal(route, field, other);
                boolean isGroup = other.toString().matches("anyone|\\$.*");
                assertTrue(isGroup || refusal.equals(expected), refusal + " for " + other);
            }
        }
    }

    private String refusal(Route route, Field field, Object value) {
        Map<String, Object> arguments = samples.with(route, field, value);
        Answer answer = call(administrator, route, arguments);
        assertTrue(
                answer.status() == 403 || answer.status() == 404, arguments + ": " + answer.body());
        return answer.body().replace(value.toString(), "VALUE");
    }

    /** With a new password for one of them, an administrator would reach all domains. */
    @ParameterizedTest
    @MethodSource("routes")
    void leavesMightyAccountsAlone(Route route) {
        for (String account : TwoDomains.MIGHTY) {
            Map<String, Object> arguments = samples.own(route, account);
            if (!route.type().description().reads() && arguments.containsValue(account)) {
                assertEquals(403, call(administrator, route, arguments).status());
            }
        }
    }

    /** With valid arguments, and with none that can be left out, such as for a list of all. */
    @ParameterizedTest
    @MethodSource("routes")
    void showsNothingOfTheOtherDomain(Route route) {
        Description description = route.type().description();
        for (String token : List.of(support, administrator)) {
            Map<String, Object> arguments =
                    samples.own(route, description.reads() ? TwoDomains.ADA : domains.scratch());
            Answer answer = shown(token, route, arguments);
            assertTrue(
                    answer.status() != 400 || SampleArguments.areWrong(route),
                    arguments + ": " + answer.body());
            assertTrue(
                    description.right() != Right.SYSTEM
                            || description.orRights().length > 0
                            || answer.status() == 403);
            assertTrue(
                    description.right() == Right.CONTENT
                            || !answer.body().contains(TwoDomains.SUBJECT),
                    answer.body());

            route.type().arguments().stream()
                    .filter(it -> !it.isRequired())
                    .forEach(it -> arguments.remove(it.name()));
            var _ = shown(token, route, arguments);
            for (Field field : route.type().arguments()) {
                if (field.type() == boolean.class) {
                    Map<String, Object> switched =
                            new HashMap<>(
                                    description.reads()
                                            ? samples.own(route, TwoDomains.ADA)
                                            : arguments);
                    switched.put(field.name(), true);
                    var _ = shown(token, route, switched);
                }
            }
        }
    }

    private Answer shown(String token, Route route, Map<String, Object> arguments) {
        Answer answer = domains.api.awaited(token, call(token, route, arguments));
        assertTrue(
                answer.status() < 500 && !answer.body().contains(TwoDomains.MARK),
                arguments + ": " + answer.body());
        return answer;
    }

    /** As after a lost answer: the second call changes nothing in the account. */
    @ParameterizedTest
    @MethodSource("routes")
    void doesNothingTwice(Route route) {
        if (route.type().description().reads()
                || route.type().description().right() == Right.SYSTEM
                || route.type().name().equals("account resync")) { // must work after any backup
            return;
        }
        String account = domains.scratch();
        Map<String, Object> arguments = samples.own(route, account);
        Answer first = call(administrator, route, arguments);
        var _ = domains.api.awaited(administrator, first);
        List<String> once = domains.state(account);

        Answer second = domains.api.awaited(administrator, call(administrator, route, arguments));

        assertTrue(second.status() < 500, second.body());
        assertEquals(once, domains.state(account));
    }

    /** Each call has an address of its own, as those without a token are counted. */
    private Answer call(String token, Route route, Map<String, Object> arguments) {
        calls++;
        String address = "198.18." + calls / 256 + "." + calls % 256;
        return domains.api.call(
                domains.api.request(token, "").header("X-Forwarded-For", address),
                route,
                arguments);
    }
}
