package io.culver.simulation;

import io.culver.mailbox.store.AccountLog;
import io.culver.mailbox.store.BlobStore;
import io.culver.mailbox.store.Store;
import io.culver.simulation.time.Scheduler;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;

/**
 * A deliberate defect. A simulation that does not detect it proves nothing.
 *
 * @param store changes the store as the nodes see it
 * @param request changes a request from a front end
 * @param response changes a response to a front end
 */
record Defect(
        String name,
        BiFunction<Scheduler, Store, Store> store,
        BiFunction<Scheduler, Object, Object> request,
        BiFunction<Scheduler, Object, Object> response) {

    /** No defect. */
    static final Defect NONE = new Defect("none", (_, it) -> it, (_, it) -> it, (_, it) -> it);

    static Defect ofStore(String name, BiFunction<Scheduler, Store, Store> store) {
        return new Defect(name, store, NONE.request, NONE.response);
    }

    static Defect ofLog(String name, BiFunction<Scheduler, AccountLog, AccountLog> log) {
        return ofStore(
                name,
                (scheduler, it) ->
                        replacing(it, log.apply(scheduler, it.accountLog()), it.blobs()));
    }

    static <Q> Defect ofRequest(String name, Class<Q> type, UnaryOperator<Q> change) {
        return new Defect(
                name,
                NONE.store,
                (_, it) -> type.isInstance(it) ? change.apply(type.cast(it)) : it,
                NONE.response);
    }

    /** Changes some of the responses. */
    static <R> Defect ofResponse(String name, Class<R> type, UnaryOperator<R> change) {
        return new Defect(
                name,
                NONE.store,
                NONE.request,
                (scheduler, it) ->
                        type.isInstance(it) && scheduler.happens(0.3)
                                ? change.apply(type.cast(it))
                                : it);
    }

    @Override
    public String toString() {
        return name;
    }

    /** A copy of the store with these ports. */
    static Store replacing(Store store, AccountLog log, BlobStore blobs) {
        return new Store(
                log,
                store.snapshots(),
                store.messages(),
                blobs,
                store.indexManifests(),
                store.parcels(),
                store.retentions(),
                store.uidls(),
                store.expiries(),
                store.positions(),
                store.marks(),
                store.accounts(),
                store.disk(),
                store.backup(),
                store.lostChanges(),
                Optional.empty(),
                store.layout(),
                store.onClose());
    }
}
