package io.culver.house;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import io.culver.runtime.memory.Heap;
import io.culver.runtime.memory.HeapShare;
import java.lang.management.MemoryUsage;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A ceiling that follows the heap is a row of {@link HeapShare}, so that it counts. ADR 0142 */
@Tag("slow")
class HeapUseTest {
    @Test
    void onlyHeapAsksJavaForTheSizeOfTheHeap() {
        assertEquals(
                Set.of("Heap"),
                callers(it ->
                        calls(it, Runtime.class, "maxMemory")
                                || calls(it, Runtime.class, "totalMemory")
                                || calls(it, MemoryUsage.class, "getMax")));
    }

    @Test
    void theWholeHeapIsReadOnlyToDivideItOrToJudgeTheMachine() {
        assertEquals(
                Set.of(
                        // These divide it.
                        "Foreground",
                        "Heap",
                        "HeapShare",
                        "MailboxServiceConfig",
                        // These refuse what is too large, and name the heap that it needs.
                        "OwnerEnvironment",
                        "SortKeys",
                        // These take it as a sign of the machine's size.
                        "BackgroundWarmUp",
                        "SearchLimits",
                        "WorkerSettings"),
                callers(it -> calls(it, Heap.class, "ofThisProcess")));
    }

    /** A class can be loaded before the server knows its role, and would keep too large a share. */
    @Test
    void onlyClassesThatNoSettingLoadsKeepAShareInAStaticField() {
        assertEquals(
                Set.of("Blobs", "CompressionHandler", "TransferMemory"),
                callers(it ->
                        it.getTargetOwner().isEquivalentTo(HeapShare.class)
                                && it.getName().matches("size|entries|fitting")
                                && isStaticInitializer(it.getOrigin())));
    }

    private static boolean isStaticInitializer(JavaCodeUnit code) {
        return code.getName().equals("<clinit>");
    }

    private static boolean calls(JavaAccess<?> access, Class<?> owner, String method) {
        return access.getTargetOwner().isEquivalentTo(owner) && access.getName().equals(method);
    }

    private static Set<String> callers(Predicate<JavaAccess<?>> access) {
        return ProjectClasses.ALL.stream()
                .filter(it -> !it.getName().matches("io\\.culver\\.(perf|faults|testkit)\\..*"))
                .filter(it -> it.getAccessesFromSelf().stream().anyMatch(access))
                .map(it -> it.getName().replaceAll(".*\\.|\\$.*", ""))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
