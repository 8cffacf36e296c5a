package io.culver.mailbox.owner;

import io.culver.mailbox.codec.ArchiveCodec;
import io.culver.mailbox.codec.EntryCodec;
import io.culver.mailbox.codec.RetainedPast.Archive;
import io.culver.mailbox.codec.RetainedPast.BaseCheckpoint;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Checkpoint;
import io.culver.mailbox.domain.NewContents;
import io.culver.mailbox.domain.ObjectId;
import io.culver.mailbox.limits.RetentionLimits;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.roaringbitmap.longlong.Roaring64Bitmap;

/**
 * An account from the beginning of its retention to now. It is encoded anew, so that it does not
 * show what else is stored, or since when.
 */
public final class RestorablePast {
    private final OwnerEnvironment environment;
    private final ShippedLog log;
    private final Roaring64Bitmap emails = new Roaring64Bitmap();
    private final AccountState first;
    private final AccountState last;

    RestorablePast(AccountOwner owner, OwnerEnvironment environment) {
        this.environment = environment;
        log = new ShippedLog(owner.account(), environment);
        List<AccountState> earliest = new ArrayList<>();
        last =
                owner.replay(
                        Optional.empty(),
                        (before, _, entry) -> {
                            if (earliest.isEmpty()) {
                                earliest.add(before);
                            }
                            entry.change()
                                    .contents()
                                    .forEach(it -> emails.addLong(it.email().value()));
                            return true;
                        });
        first = earliest.isEmpty() ? last : earliest.getFirst();
        emails.or(NewContents.of(first));
    }

    /** The contents that any of its states has. */
    public Roaring64Bitmap emails() {
        return emails;
    }

    /**
     * Returns the last state, and passes on the objects of its past. Fails with {@code UNAVAILABLE}
     * if that was swept meanwhile.
     */
    public AccountSnapshot encode(BiConsumer<ObjectId, Octets> out) {
        if (first.seq().equals(last.seq())) {
            return log.snapshot(last);
        }
        List<BaseCheckpoint> bases =
                first.seq().equals(ModSeq.ZERO) ? List.of() : List.of(base(out));
        var archives = new Archives(out);
        ModSeq seq = first.seq();
        while (true) {
            for (Octets entry : entriesAfter(seq)) {
                seq = last.lives().after(seq);
                if (!last.seq().isAfter(seq)) {
                    archives.flush();
                    return log.snapshot(
                            last,
                            entry,
                            new RetentionPlan(bases, archives.written, first.seq(), List.of()));
                }
                archives.add(seq, entry);
            }
        }
    }

    private BaseCheckpoint base(BiConsumer<ObjectId, Octets> out) {
        EntryCodec.Linked next = EntryCodec.decode(entriesAfter(first.seq()).getFirst());
        var noPast = new RetentionPlan(List.of(), List.of(), first.seq(), List.of());
        Map<ObjectId, Octets> objects = new HashMap<>();
        Checkpoint base = log.encode(first, next.predecessor(), 0, noPast, objects);
        objects.forEach(out);
        Instant time = first.window().lastTime().orElse(next.entry().time());
        return new BaseCheckpoint(base.seq(), time, base.root(), List.copyOf(objects.keySet()));
    }

    private List<Octets> entriesAfter(ModSeq seq) {
        List<Octets> entries = log.entriesAfter(seq);
        if (entries.isEmpty()) {
            throw DamagedAccounts.replaced();
        }
        return entries;
    }

    /** Collects entries with consecutive numbers. */
    private final class Archives {
        private final BiConsumer<ObjectId, Octets> out;
        private final List<Archive> written = new ArrayList<>();
        private final List<Octets> entries = new ArrayList<>();
        private ModSeq next = ModSeq.ZERO;
        private long octets;

        Archives(BiConsumer<ObjectId, Octets> out) {
            this.out = out;
        }

        void add(ModSeq seq, Octets entry) {
            if (!seq.equals(next) || octets >= RetentionLimits.ARCHIVE_OCTETS) {
                flush();
            }
            entries.add(entry);
            octets += entry.size();
            next = seq.next();
        }

        void flush() {
            if (entries.isEmpty()) {
                return;
            }
            var id = new ObjectId(environment.newId());
            Octets archive = ArchiveCodec.encode(entries, id);
            out.accept(id, archive);
            written.add(
                    new Archive(
                            id,
                            new ModSeq(next.value() - entries.size()),
                            entries.size(),
                            archive.size()));
            entries.clear();
            octets = 0;
        }
    }
}
