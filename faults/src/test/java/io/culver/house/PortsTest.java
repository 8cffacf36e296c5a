package io.culver.house;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.domain.JavaModifier;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A decorator of a store cannot drop a method silently: it inherits no implementation that ignores
 * the store behind it, so the compiler demands each method.
 */
@Tag("slow")
class PortsTest {
    private static final List<JavaClass> DECORATED =
            ProjectClasses.ALL.stream()
                    .filter(JavaClass::isInterface)
                    .filter(it ->
                            it.getPackageName()
                                    .matches("io\\.culver\\.(storage|.*\\.store)(\\..*)?"))
                    .filter(it -> !decorators(it).isEmpty())
                    .toList();

    private static List<JavaClass> decorators(JavaClass port) {
        return port.getAllSubclasses().stream().filter(it -> decorates(it, port)).toList();
    }

    /** Whether an implementation of a port holds another one. */
    private static boolean decorates(JavaClass type, JavaClass port) {
        return type.getAllFields().stream()
                .anyMatch(it ->
                        !it.getModifiers().contains(JavaModifier.STATIC)
                                && it.getRawType().equals(port));
    }

    @Test
    void findsThePortsThatHaveDecorators() {
        List<String> found = DECORATED.stream().map(JavaClass::getSimpleName).toList();
        assertTrue(
                found.containsAll(List.of("AccountDirectory", "AccountLog", "BlobStore", "Bucket")),
                found::toString);
    }

    @Test
    void decoratedPortsHaveNoDefaults() {
        List<String> defaults =
                DECORATED.stream()
                        .flatMap(it -> it.getAllMethods().stream())
                        .filter(it -> it.getOwner().isInterface() && it.reflect().isDefault())
                        .map(JavaMethod::getFullName)
                        .toList();
        assertEquals(List.of(), defaults, "make each abstract, or move it to its callers");
    }

    @Test
    void decoratorsExtendOnlyDecorators() {
        List<String> wrong = new ArrayList<>();
        for (JavaClass port : DECORATED) {
            for (JavaClass decorator : decorators(port)) {
                decorator.getAllRawSuperclasses().stream()
                        .filter(it -> it.isAssignableTo(port.getName()) && !decorates(it, port))
                        .forEach(it -> wrong.add(decorator.getName() + " extends " + it.getName()));
            }
        }
        assertEquals(List.of(), wrong);
    }
}
