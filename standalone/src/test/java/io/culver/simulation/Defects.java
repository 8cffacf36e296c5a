package io.culver.simulation;

import com.google.protobuf.ByteString;
import io.culver.mailbox.domain.Checkpoint;
import io.culver.mailbox.store.AccountLog;
import io.culver.mailbox.store.AppendOutcome;
import io.culver.mailbox.store.BlobRows;
import io.culver.mailbox.store.BlobStore;
import io.culver.mailbox.store.Commit;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.memory.ForwardingLog;
import io.culver.model.AccountId;
import io.culver.model.BlobId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import io.culver.proto.mailbox.v1.AnnounceRequest;
import io.culver.proto.mailbox.v1.FetchRequest;
import io.culver.proto.mailbox.v1.SinceResponse;
import io.culver.proto.mailbox.v1.StoreRequest;
import io.culver.proto.mailbox.v1.VanishedResponse;
import io.culver.proto.mailbox.v1.WatchRequest;
import io.culver.proto.mailbox.v1.WatchResponse;
import io.culver.proto.model.v1.ModelProto;
import io.culver.simulation.time.Scheduler;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The defects that the simulation must detect. */
final class Defects {
    private static final Duration RESUBSCRIBING_TIME = Duration.ofMillis(150);

    private Defects() {}

    static Stream<Defect> all() {
        return Stream.of(
                Defect.ofLog(
                        "unknown outcome treated as applied",
                        (_, it) -> new UnknownTreatedAsApplied(it)),
                Defect.ofLog(
                        "unknown outcome treated as refused",
                        (_, it) -> new UnknownTreatedAsRefused(it)),
                Defect.ofLog(
                        "lost race treated as applied", (_, it) -> new LostTreatedAsApplied(it)),
                Defect.ofLog(
                        "append ignores the expected head", (_, it) -> new UncheckedAppend(it)),
                Defect.ofLog("stale read of the head", StaleHead::new),
                Defect.ofLog("checkpoint replaced without comparison", UncheckedInstall::new),
                Defect.ofStore(
                        "lost chunk acknowledged",
                        (scheduler, it) ->
                                Defect.replacing(
                                        it,
                                        it.accountLog(),
                                        new LostChunks(scheduler, it.blobs()))),
                opIdIgnored(),
                staleRows(),
                eventsLost(),
                eventsLostAfterResubscribing(),
                announcementsLost(),
                vanishedMissing(),
                expungeNotReported(),
                flagsNotReported());
    }

    private static final class UnknownTreatedAsApplied extends ForwardingLog {
        UnknownTreatedAsApplied(AccountLog log) {
            super(log);
        }

        @Override
        public AppendOutcome append(AccountId account, Head expected, Commit commit) {
            AppendOutcome outcome = super.append(account, expected, commit);
            return outcome instanceof AppendOutcome.Unknown
                    ? new AppendOutcome.Appended(expected.after(commit))
                    : outcome;
        }
    }

    /** Neither retries the append nor reads its outcome. */
    private static final class UnknownTreatedAsRefused extends ForwardingLog {
        UnknownTreatedAsRefused(AccountLog log) {
            super(log);
        }

        @Override
        public AppendOutcome append(AccountId account, Head expected, Commit commit) {
            AppendOutcome outcome = super.append(account, expected, commit);
            if (outcome instanceof AppendOutcome.Unknown) {
                throw new MailException(MailError.UNAVAILABLE, "Not appended");
            }
            return outcome;
        }
    }

    private static final class LostTreatedAsApplied extends ForwardingLog {
        LostTreatedAsApplied(AccountLog log) {
            super(log);
        }

        @Override
        public AppendOutcome append(AccountId account, Head expected, Commit commit) {
            AppendOutcome outcome = super.append(account, expected, commit);
            return outcome instanceof AppendOutcome.Lost
                    ? new AppendOutcome.Appended(expected.after(commit))
                    : outcome;
        }
    }

    private static final class UncheckedAppend extends ForwardingLog {
        UncheckedAppend(AccountLog log) {
            super(log);
        }

        @Override
        public AppendOutcome append(AccountId account, Head expected, Commit commit) {
            return super.append(account, super.head(account).orElse(expected), commit);
        }
    }

    /**
     * Installs slowly as well, because two nodes rarely install a checkpoint at the same moment.
     */
    private static final class UncheckedInstall extends ForwardingLog {
        private final Scheduler scheduler;

        UncheckedInstall(Scheduler scheduler, AccountLog log) {
            super(log);
            this.scheduler = scheduler;
        }

        @Override
        public boolean install(
                AccountId account, Optional<Checkpoint> previous, Checkpoint next, ModSeq floor) {
            scheduler.sleep(scheduler.randomTime(Duration.ofSeconds(5)));
            Head head = super.head(account).orElseThrow();
            ModSeq trimmed = head.floor().isAfter(floor) ? head.floor() : floor;
            return super.install(account, head.checkpoint(), next, trimmed);
        }
    }

    private static final class StaleHead extends ForwardingLog {
        private final Scheduler scheduler;
        private final Map<AccountId, Optional<Head>> before = new HashMap<>();

        StaleHead(Scheduler scheduler, AccountLog log) {
            super(log);
            this.scheduler = scheduler;
        }

        @Override
        public Optional<Head> head(AccountId account) {
            Optional<Head> now = super.head(account);
            Optional<Head> stale = before.put(account, now);
            return stale == null || scheduler.happens(0.5) ? now : stale;
        }
    }

    /** Acknowledges all chunks, and loses some. */
    private static final class LostChunks extends BlobRows {
        private final Scheduler scheduler;
        private final BlobStore blobs;

        LostChunks(Scheduler scheduler, BlobStore blobs) {
            this.scheduler = scheduler;
            this.blobs = blobs;
        }

        @Override
        public void putUnencrypted(BlobId blob, int chunk, Octets octets) {
            if (!scheduler.happens(0.05)) {
                blobs.putUnencrypted(blob, chunk, octets);
            }
        }

        @Override
        public Octets getUnencrypted(BlobId blob, int chunk) {
            return blobs.getUnencrypted(blob, chunk);
        }

        @Override
        public void delete(BlobId blob, int chunks) {
            blobs.delete(blob, chunks);
        }
    }

    /** Retries with a new operation id. */
    private static Defect opIdIgnored() {
        return new Defect(
                "operation id ignored",
                Defect.NONE.store(),
                (scheduler, it) ->
                        it instanceof StoreRequest store ? withOtherOpId(scheduler, store) : it,
                Defect.NONE.response());
    }

    private static StoreRequest withOtherOpId(Scheduler scheduler, StoreRequest request) {
        byte[] id = request.getOpId().toByteArray();
        id[0] = (byte) scheduler.random().nextInt(256);
        return request.toBuilder().setOpId(ByteString.copyFrom(id)).build();
    }

    /** STORE then fetches its rows, too, as it does for many messages. */
    private static Defect staleRows() {
        return Defect.ofRequest(
                "rows older than requested",
                Object.class,
                it ->
                        switch (it) {
                            case FetchRequest fetch -> fetch.toBuilder().clearAtLeast().build();
                            case StoreRequest store ->
                                    store.toBuilder().clearRows().clearCatchUp().build();
                            default -> it;
                        });
    }

    private static Defect eventsLost() {
        return Defect.ofResponse(
                "events lost",
                WatchResponse.class,
                it -> it.toBuilder().setSeq(Math.min(1, it.getSeq())).build());
    }

    /** Events from before a new watch stream are lost, later ones are not. */
    private static Defect eventsLostAfterResubscribing() {
        Map<Scheduler, Duration> subscribed = new WeakHashMap<>();
        return new Defect(
                "events lost after resubscribing",
                Defect.NONE.store(),
                (scheduler, it) -> {
                    if (it instanceof WatchRequest request && request.hasSubscribe()) {
                        subscribed.put(scheduler, scheduler.elapsed().plus(RESUBSCRIBING_TIME));
                    }
                    return it;
                },
                (scheduler, it) -> {
                    Duration end = subscribed.getOrDefault(scheduler, Duration.ZERO);
                    boolean isResubscribing = scheduler.elapsed().compareTo(end) < 0;
                    return isResubscribing && it instanceof WatchResponse response
                            ? response.toBuilder().setSeq(Math.min(1, response.getSeq())).build()
                            : it;
                });
    }

    /** The node of the account does not learn of changes committed by others. */
    private static Defect announcementsLost() {
        return Defect.ofRequest(
                "announcements lost",
                AnnounceRequest.class,
                it -> it.toBuilder().setSeq(1).build());
    }

    private static Defect vanishedMissing() {
        return Defect.ofResponse(
                "VANISHED (EARLIER) missing",
                VanishedResponse.class,
                it -> it.toBuilder().clearUids().build());
    }

    private static Defect expungeNotReported() {
        return Defect.ofResponse(
                "expunge not reported",
                SinceResponse.class,
                it -> changed(it, changed -> changed.clearVanished()));
    }

    private static Defect flagsNotReported() {
        return Defect.ofResponse(
                "flag change not reported",
                SinceResponse.class,
                it -> changed(it, changed -> changed.clearFlags()));
    }

    private static SinceResponse changed(
            SinceResponse response, UnaryOperator<ModelProto.MailboxDelta.Changed.Builder> change) {
        if (!response.getDelta().hasChanged()) {
            return response;
        }
        var changed = change.apply(response.getDelta().getChanged().toBuilder());
        return response.toBuilder()
                .setDelta(response.getDelta().toBuilder().setChanged(changed))
                .build();
    }
}
