package io.culver.house;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import io.culver.mailbox.contents.DeleteContents;
import io.culver.mailbox.owner.DeletionGuard;
import io.culver.mailbox.owner.OwnerEnvironment;
import io.culver.mailbox.store.AccountLog;
import io.culver.mailbox.store.BlobStore;
import io.culver.mailbox.store.LoadedRows;
import io.culver.mailbox.store.MessageStore;
import io.culver.mailbox.store.SnapshotStore;
import io.culver.node.feature.bucket.access.ParcelRecords;
import io.culver.storage.bucket.Bucket;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Mail and history are deleted only through {@link DeletionGuard}. Each class that calls a store's
 * deletion is listed with its reason.
 */
@Tag("slow")
class DeletionArchitectureTest {
    @Test
    void oneClassDeletesCommittedContents() {
        assertCallers(
                MessageStore.class,
                "delete|deleteAll",
                "DeleteContents",
                "Upload"); // its own, which no entry names
        assertCallers(
                BlobStore.class,
                "delete",
                "DeleteContents",
                "StoredChunks", // of an upload that has failed
                "FileChunks", // search indexes
                "ChunkedFiles"); // files of the API
        assertCallers(
                BlobStore.class,
                "deleteOctets",
                "DeleteContents",
                "RowDeletion", // the bucket has them
                "Returner"); // their metas were swept meanwhile
    }

    /** The environment of owners guards the deleter that it gets. */
    @Test
    void whoeverMakesADeleterGuardsIt() {
        Set<String> makers = callers(DeleteContents.class, "<init>");
        assertFalse(makers.isEmpty());
        makers.removeAll(callers(DeletionGuard.class, "deleter"));
        makers.removeAll(callers(OwnerEnvironment.class, "<init>"));
        assertEquals(Set.of(), makers);
        assertCallers(DeleteContents.class, "delete.*|sweep|forget");
    }

    @Test
    void historyGoesOnlyAfterTheGuardWasAsked() {
        assertCallers(AccountLog.class, "delete", "DeletionGuard");
        assertCallers(DeletionGuard.class, "whileCopyingAnew", "LogCopy"); // packed, or unfinished

        assertCallers(
                AccountLog.class,
                "restart",
                "WholeState", // asks the guard
                "LifeInstaller", // archives all entries
                "ShippedLog"); // an empty log
        assertCallers(
                SnapshotStore.class,
                "delete",
                "WholeState",
                "AccountRemover", // after the log
                "ObjectDeleter", // what a sweep has freed, or a checkpoint has replaced
                "ArrivalCheck"); // what no checkpoint names
        assertCallers(
                LoadedRows.class, "deleteEntry", "LogCut"); // in a store that is being restored
    }

    @Test
    void keysAndObjectsGoOnlyAfterTheirMail() {
        assertCallers(
                ParcelRecords.class,
                "forget",
                "KeyDeleter", // behind the guard
                "Collector"); // the account has no log
        assertCallers(
                Bucket.class,
                "delete",
                "BucketFiles", // search indexes
                "Collector"); // no label names them
    }

    private static void assertCallers(Class<?> port, String methods, String... allowed) {
        assertEquals(
                new TreeSet<>(List.of(allowed)),
                callers(port, methods),
                port.getSimpleName() + "." + methods + ": a new caller must obey legal holds");
    }

    /**
     * The product's classes that call these methods or refer to them, without those that implement
     * the port.
     */
    private static Set<String> callers(Class<?> port, String methods) {
        return ProjectClasses.ALL.stream()
                .filter(it ->
                        !it.getPackageName().matches("io\\.culver\\.(perf|faults|testkit).*")
                                && !it.isAssignableTo(port))
                .filter(it ->
                        it.getAccessesFromSelf().stream()
                                .anyMatch(call -> isOf(call, port, methods)))
                .map(DeletionArchitectureTest::outermost)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static boolean isOf(JavaAccess<?> call, Class<?> port, String methods) {
        return call.getTargetOwner().isAssignableTo(port) && call.getName().matches(methods);
    }

    private static String outermost(JavaClass type) {
        return type.getEnclosingClass()
                .map(DeletionArchitectureTest::outermost)
                .orElse(type.getSimpleName());
    }
}
