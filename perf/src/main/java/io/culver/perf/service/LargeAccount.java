package io.culver.perf.service;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.embedded.EmbeddedStore;
import io.culver.model.AccountId;
import io.culver.model.Flag;
import io.culver.model.FlagChange;
import io.culver.model.Flags;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import io.culver.perf.report.Quantity;
import io.culver.perf.report.Report;
import io.culver.perf.report.Samples;
import io.culver.perf.report.Target;
import io.culver.perf.report.Unit;
import io.culver.proto.FlagCodec;
import io.culver.proto.IdCodec;
import io.culver.proto.UidSetCodec;
import io.culver.proto.mailbox.v1.CopyRequest;
import io.culver.proto.mailbox.v1.CopyResponse;
import io.culver.proto.mailbox.v1.ExpungeRequest;
import io.culver.proto.mailbox.v1.ListRequest;
import io.culver.proto.mailbox.v1.StoreRequest;
import io.culver.proto.mailbox.v1.StoreResponse;
import io.culver.storage.embedded.EmbeddedConfig;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Measures memory and speed of an account with many messages or mailboxes, on the embedded store.
 */
final class LargeAccount {
    private static final byte[] MESSAGE =
            "Subject: hello\r\n\r\nhello\r\n".getBytes(StandardCharsets.US_ASCII);
    private static final int REPETITIONS = 11;

    /** Enough for some checkpoints. */
    private static final int SINGLE_CHANGES = 5_000;

    /** A prime, so that single changes are spread over the mailbox. */
    private static final long STRIDE = 999_983;

    /** The target for what checkpoints write, relative to the log. */
    private static final double CHECKPOINTS = 3;

    private static final int MOST_COPIED = 10_000;
    private static final String TARGET = "Target";

    private final Store store;
    private final int messages;
    private final Report report;
    private final AccountId account;
    private LocalMailboxService service;

    /** The mailbox whose messages are changed and copied. */
    private long source;

    private LargeAccount(Store store, int messages, Report report) throws IOException {
        this.store = store;
        this.messages = messages;
        this.report = report;
        service = new LocalMailboxService(store);
        account = service.newAccount();
    }

    static void measure(Path directory, int mailboxes, int messages, Report report)
            throws Exception {
        try (Store store = EmbeddedStore.open(EmbeddedConfig.in(directory.resolve("store")))) {
            var account = new LargeAccount(store, messages, report);
            account.fill(mailboxes);
            account.load();
            account.changeSingleMessages();
            account.changeManyMessages();
            account.service.close();
        }
    }

    private void restart() throws Exception {
        service.close();
        service = new LocalMailboxService(store);
    }

    private void fill(int mailboxes) throws Exception {
        int appended = Math.min(messages, LocalMailboxService.APPENDED_AT_ONCE);
        for (int i = 0; i < mailboxes; i++) {
            String name = "Mailbox " + i;
            service.create(account, name);
            int filled = 0;
            if (i == 0) {
                source =
                        service.append(account, name, Collections.nCopies(appended, MESSAGE))
                                .getMailboxId();
                filled = appended;
            }
            for (; filled < messages; filled += appended) {
                var _ = copy(Math.min(appended, messages - filled), name);
            }
        }
        service.create(account, TARGET);
    }

    /** Measures loading the account on a new node, and the heap that it takes there. */
    private void load() throws Exception {
        List<Double> loads = new ArrayList<>();
        List<Double> lists = new ArrayList<>();
        List<Double> heaps = new ArrayList<>();
        for (int i = 0; i < REPETITIONS; i++) {
            restart();
            double empty = LocalMailboxService.heap();
            double first = millis(this::list);
            double next = millis(this::list);
            loads.add(first - next);
            lists.add(next);
            heaps.add(LocalMailboxService.heap() - empty);
        }
        add("Heap of the account", Unit.MEBIBYTES, heaps);
        add("Loading the account", Unit.MILLISECONDS, loads);
        add("LIST of all mailboxes", Unit.MILLISECONDS, lists);
    }

    private void changeSingleMessages() throws Exception {
        restart();
        List<Double> stores = new ArrayList<>();
        for (int i = 0; i < SINGLE_CHANGES; i++) {
            UidSet one = UidSet.of(new Uid(1 + i * STRIDE % messages));
            boolean isAdded = i / messages % 2 == 0;
            stores.add(millis(() -> store(one, Flag.SEEN, isAdded)));
        }
        add("STORE of a message", Unit.MILLISECONDS, stores);
        double logged = (double) SINGLE_CHANGES * service.lastEntrySize(account);
        var checkpoints = service.meters().get("culver_owner_checkpoint_size_bytes").summary();
        restart();
        report.add(
                Report.OURS,
                Quantity.of("Checkpoints, for each octet of the log", Unit.OCTETS)
                        .withTarget(Target.atMost(CHECKPOINTS)),
                Samples.of(checkpoints.totalAmount() / logged));
    }

    private void changeManyMessages() throws Exception {
        List<Double> stores = new ArrayList<>();
        List<Double> appends = new ArrayList<>();
        List<Double> copies = new ArrayList<>();
        List<Double> expunges = new ArrayList<>();
        int copied = Math.min(messages, MOST_COPIED);
        for (int i = 0; i < REPETITIONS; i++) {
            boolean isAdded = i % 2 == 0;
            stores.add(millis(() -> store(first(messages), Flag.DELETED, isAdded)));
            appends.add(millis(() -> service.append(account, TARGET, List.of(MESSAGE))));
            copies.add(millis(() -> copy(copied, TARGET)));
        }
        add("STORE of a whole mailbox", Unit.MILLISECONDS, stores);
        add("APPEND of a message", Unit.MILLISECONDS, appends);
        add("COPY, messages: " + copied, Unit.MILLISECONDS, copies);
        // all have \Deleted, as the number of repetitions is odd
        for (int i = 0; i < Math.min(REPETITIONS, messages / copied); i++) {
            UidSet uids = UidSet.of(new Uid(1 + (long) i * copied), new Uid((i + 1L) * copied));
            expunges.add(millis(() -> expunge(uids)));
        }
        add("EXPUNGE, messages: " + copied, Unit.MILLISECONDS, expunges);
    }

    private void add(String what, Unit unit, List<Double> samples) {
        report.add(Report.OURS, Quantity.of(what, unit), Samples.of(samples));
    }

    private interface Call {
        @CanIgnoreReturnValue
        Object run() throws Exception;
    }

    private static double millis(Call call) throws Exception {
        long begin = System.nanoTime();
        call.run();
        return (System.nanoTime() - begin) / 1e6;
    }

    private static UidSet first(int count) {
        return UidSet.of(new Uid(1), new Uid(count));
    }

    private Object list() {
        return service.mailboxes()
                .list(ListRequest.newBuilder().setAccountId(IdCodec.encode(account)).build());
    }

    private CopyResponse copy(int count, String target) {
        return service.messages()
                .copy(
                        CopyRequest.newBuilder()
                                .setAccountId(IdCodec.encode(account))
                                .setOpId(LocalMailboxService.newOp())
                                .setMailboxId(source)
                                .setUids(UidSetCodec.encode(first(count)))
                                .setTarget(target)
                                .build());
    }

    private StoreResponse store(UidSet uids, Flag flag, boolean isAdded) {
        Flags flags = Flags.of(flag);
        FlagChange change = isAdded ? new FlagChange.Add(flags) : new FlagChange.Remove(flags);
        return service.messages()
                .store(
                        StoreRequest.newBuilder()
                                .setAccountId(IdCodec.encode(account))
                                .setOpId(LocalMailboxService.newOp())
                                .setMailboxId(source)
                                .setUids(UidSetCodec.encode(uids))
                                .setChange(FlagCodec.encode(change))
                                .build());
    }

    private Object expunge(UidSet uids) {
        return service.messages()
                .expunge(
                        ExpungeRequest.newBuilder()
                                .setAccountId(IdCodec.encode(account))
                                .setOpId(LocalMailboxService.newOp())
                                .setMailboxId(source)
                                .setUids(UidSetCodec.encode(uids))
                                .build());
    }
}
