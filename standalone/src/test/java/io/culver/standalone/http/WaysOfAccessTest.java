package io.culver.standalone.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.accounts.access.ExtraCredential;
import io.culver.model.login.Credential;
import io.culver.node.admin.safety.AccessSetting;
import io.culver.node.frame.access.AccessSections;
import io.culver.sieve.delivery.Action;
import io.culver.standalone.config.ConfigFile;
import java.io.IOException;
import java.lang.reflect.Field;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Keeps {@link EndOfAccessTest} complete: a new credential, sender or port needs a {@link Way}, and
 * that needs its cells.
 */
class WaysOfAccessTest {
    /** What lets nobody in, and sends nothing. */
    private static final Set<Object> HARMLESS =
            Set.of(
                    Action.Store.class,
                    Action.Reject.class, // a reply of LMTP
                    Credential.WRONG,
                    "lmtp",
                    // Ports for the operator and for Culver's own processes, where no user logs in.
                    "administration",
                    "mailbox",
                    "management",
                    "search",
                    "site",
                    "administrator-account",
                    "administrators-of",
                    "journal-demands-XYZ");

    private static Stream<Object> kindsOfTheProduct() {
        return Stream.of(
                        Stream.of(ExtraCredential.class.getPermittedSubclasses()),
                        Stream.of(Action.class.getPermittedSubclasses()),
                        Stream.of(AccessSetting.values()),
                        Stream.of(Credential.class.getFields())
                                .filter(it -> it.getType() == String.class)
                                .map(WaysOfAccessTest::valueOf),
                        AccessSections.ALL.stream().map(it -> it.form().replaceFirst("[ /].*", "")),
                        ConfigFile.defaults().keySet().stream()
                                .filter(it -> it.endsWith(".port"))
                                .map(it -> it.split("\\.", -1)[1]))
                .flatMap(it -> it);
    }

    private static Object valueOf(Field constant) {
        try {
            return constant.get(null);
        } catch (IllegalAccessException e) {
            throw new LinkageError(constant.getName(), e);
        }
    }

    @Test
    void eachKindOfTheProductHasAWay() {
        Set<Object> tried =
                Stream.of(Way.values())
                        .flatMap(it -> it.kinds.stream())
                        .collect(Collectors.toSet());
        assertEquals(
                List.of(),
                kindsOfTheProduct()
                        .filter(it -> !tried.contains(it) && !HARMLESS.contains(it))
                        .toList(),
                "add a Way for each");
        assertEquals(
                List.of(),
                tried.stream().filter(it -> kindsOfTheProduct().noneMatch(it::equals)).toList(),
                "the product has no such kind");
    }

    @Test
    void theManualHasATimeOrAReasonForEachCell() throws IOException {
        var table = new AccessTable();
        assertEquals(Stream.of(Ending.values()).map(it -> it.title).toList(), table.endings);
        assertEquals(
                Stream.of(Way.values()).map(it -> it.title).toList(),
                List.copyOf(table.rows.keySet()));
        Set<String> letters = new TreeSet<>();
        for (Way way : Way.values()) {
            for (Ending ending : Ending.values()) {
                String cell = table.cell(way, ending);
                assertEquals(
                        way.existsFor(ending),
                        !cell.equals(AccessTable.NONE),
                        way.title + ", " + ending.title);
                if (way.existsFor(ending) && AccessTable.timeIn(cell).isEmpty()) {
                    letters.add(cell);
                }
            }
        }
        assertEquals(table.reasons, letters);
    }
}
