package io.culver.house;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaModifier;
import io.culver.model.time.Clocks;
import java.time.Clock;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** STYLE.md §6: what a process remembers of time does not depend on the time of day. ADR 0125 */
@Tag("slow")
class ClockUseTest {
    /** These compare by the distance in either direction, so a step only repeats some work. */
    private static final Set<String> IN_EITHER_DIRECTION = Set.of("RoleNotices", "StoreWatch");

    private static final Set<String> CLOCKS =
            Set.of(Clock.class.getName(), InstantSource.class.getName());

    @Test
    void cachesAgeByAClockThatIsNeverSetBack() {
        assertEquals(Set.of(), withoutClocks(it -> setsTicker(it) && readsClock(it)));
    }

    @Test
    void rememberedTimesAreMonotonic() {
        assertEquals(
                new TreeSet<>(IN_EITHER_DIRECTION),
                withoutClocks(it -> remembersTime(it) && readsClock(it)));
    }

    private static boolean setsTicker(JavaClass type) {
        return type.getMethodCallsFromSelf().stream().anyMatch(it -> it.getName().equals("ticker"));
    }

    private static boolean remembersTime(JavaClass type) {
        return type.getFields().stream()
                .anyMatch(it ->
                        it.getRawType().isEquivalentTo(Instant.class)
                                && !it.getModifiers().contains(JavaModifier.FINAL));
    }

    private static boolean readsClock(JavaClass type) {
        return type.getMethodCallsFromSelf().stream()
                .anyMatch(it -> CLOCKS.contains(it.getTargetOwner().getName()));
    }

    private static Set<String> withoutClocks(Predicate<JavaClass> filter) {
        return ProjectClasses.ALL.stream()
                .filter(it -> !it.getName().matches("io\\.culver\\.(testkit|perf|faults)\\..*"))
                .filter(filter)
                .filter(it ->
                        it.getMethodCallsFromSelf().stream()
                                .noneMatch(
                                        call -> call.getTargetOwner().isEquivalentTo(Clocks.class)))
                .map(JavaClass::getSimpleName)
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
