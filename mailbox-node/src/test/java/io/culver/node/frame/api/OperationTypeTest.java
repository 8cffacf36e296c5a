package io.culver.node.frame.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.node.Operations;
import io.culver.node.admin.account.DisableAccount;
import io.culver.node.admin.domain.ResumeDomain;
import io.culver.node.admin.login.RevokeAppPassword;
import io.culver.node.feature.standby.PauseSite;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.FieldSource;

/** What the compiler cannot check of the listed operations. */
class OperationTypeTest {
    private static final String ALL = "io.culver.node.Operations#ALL";
    private static final Set<Class<?>> PLAIN =
            Set.of(boolean.class, Boolean.class, int.class, Integer.class, long.class, Long.class);

    @ParameterizedTest
    @FieldSource(ALL)
    void hasANameOfItsOwn(OperationType type) {
        assertTrue(type.name().matches("[a-z-]+( [a-z-]+)*"), type.name());
        assertEquals(Optional.of(type), Operations.named(type.name()));
    }

    @ParameterizedTest
    @FieldSource(ALL)
    void namesItsAuditActionInOnePlace(OperationType type) throws NoSuchMethodException {
        boolean isOverridden =
                type.record().getMethod("audit").getDeclaringClass() != Operation.class;
        assertEquals(isOverridden, type.description().audit().isEmpty());
    }

    @ParameterizedTest
    @CsvFileSource(resources = "/audit-actions.csv")
    void keepsItsAuditAction(String operation, String action) {
        assertEquals(action, Operations.named(operation).orElseThrow().description().audit());
    }

    @Test
    void theAuditNamesTheAccountOrElseTheDomain() {
        assertEquals(
                new Audit("disable-account", "ada", "", ""),
                new DisableAccount(new LoginName("ada")).audit());
        assertEquals(
                new Audit("resume-domain", "@example.org", "", ""),
                new ResumeDomain(new DomainName("example.org")).audit());
        assertEquals(Audit.of("pause-site"), new PauseSite().audit());
    }

    @ParameterizedTest
    @FieldSource(ALL)
    void describesItsArguments(OperationType type) {
        for (Field field : type.arguments()) {
            assertTrue(isValue(field.type()), field.name() + " needs a line in TextForms");
            if (field.argument().repeats()) {
                List<String> positions =
                        type.arguments().stream()
                                .filter(it ->
                                        it.argument().option().isEmpty()
                                                && it.argument().isInCommand())
                                .map(Field::name)
                                .toList();
                assertEquals(field.name(), positions.getLast(), "only the last position repeats");
                assertTrue(field.isRequired(), field.name() + " repeats, and so must be required");
            }
        }
    }

    @ParameterizedTest
    @FieldSource(ALL)
    void canBeSentWithItsResult(OperationType type) {
        assertSendable(type.record());
        assertSendable(type.result());
    }

    private static void assertSendable(Class<?> type) {
        if (!isValue(type)) {
            assertTrue(type.isRecord(), type + " needs a line in TextForms");
            assertTrue(Modifier.isPublic(type.getModifiers()), type + " must be public");
            Field.allOf(type).forEach(field -> assertSendable(field.type()));
        }
    }

    private static boolean isValue(Class<?> type) {
        return PLAIN.contains(type) || TextForms.has(type);
    }

    @Test
    void theAuditNamesARevokedAppPassword() {
        assertEquals(
                new Audit("revoke-app-password", "ada", "", "", "phone"),
                new RevokeAppPassword(new LoginName("ada"), "phone").audit());
    }
}
