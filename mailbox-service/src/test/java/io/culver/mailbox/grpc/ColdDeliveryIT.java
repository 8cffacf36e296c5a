package io.culver.mailbox.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.cassandra.CassandraStore;
import io.culver.model.Flag;
import io.culver.model.FlagChange;
import io.culver.model.Flags;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import io.culver.proto.FlagCodec;
import io.culver.proto.IdCodec;
import io.culver.proto.UidSetCodec;
import io.culver.proto.mailbox.v1.AppendRequest;
import io.culver.proto.mailbox.v1.CopyRequest;
import io.culver.proto.mailbox.v1.FindRecipientRequest;
import io.culver.proto.mailbox.v1.StoreRequest;
import io.culver.storage.cassandra.CassandraConfig;
import io.culver.storage.cassandra.SharedCassandra;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;

/** What a delivery costs on Cassandra if the node has nothing of the account in memory. */
class ColdDeliveryIT {
    private static final CassandraConfig CONFIG = SharedCassandra.config("cold");
    private static final String SELECT = "SELECT cold.";

    /** For a batch, traces contain only the keyspace. */
    private static final String BATCH = "cold";

    private final Statements statements = new Statements();

    @Test
    void theFirstDeliveryTakesFiveStatementsAndReadsNoMessages() throws Throwable {
        try (Store store =
                CassandraStore.open(CONFIG, statements.telemetry(), new SimpleMeterRegistry())) {
            ByteString account;
            try (var earlier = new RunningService(store)) {
                account = earlier.account;
                fill(earlier);
            }
            int outline =
                    store.accountLog()
                            .outlinedHead(IdCodec.accountId(account))
                            .orElseThrow()
                            .outline()
                            .orElseThrow()
                            .size();

            try (var node = new RunningService(store, account)) {
                List<String> sent = statements.of(() -> deliver(node));

                // The reservation, the message, the commit; the recipient, and the head with the
                // outline. The scripts for all users are read once in five seconds, for all
                // accounts.
                assertEquals(
                        List.of(
                                SELECT + "account_log",
                                SELECT + "index_manifest",
                                SELECT + "login",
                                BATCH,
                                BATCH,
                                BATCH),
                        sent);
                assertTrue(outline < 6_000, outline + " octets");
                // That commit has reserved the next id. SpareEmailIdsTest adds an eviction.
                assertEquals(2, Collections.frequency(statements.of(() -> deliver(node)), BATCH));
                assertEquals(16_386, node.open("INBOX").getStatus().getMessages());
            }
        }
    }

    /** With 16,384 messages, and as many recent operations as an account remembers. */
    private static void fill(RunningService node) throws Exception {
        long inbox = node.append("INBOX", RunningService.mail("one")).getMailboxId();
        var copy =
                CopyRequest.newBuilder()
                        .setAccountId(node.account)
                        .setMailboxId(inbox)
                        .setUids(UidSetCodec.encode(UidSet.of(new Uid(1), new Uid(Uid.MAX))))
                        .setTarget("INBOX");
        for (int i = 0; i < 14; i++) {
            node.messages().copy(copy.setOpId(RunningService.newOp()).build());
        }
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < 64; i++) {
                var store =
                        StoreRequest.newBuilder()
                                .setAccountId(node.account)
                                .setMailboxId(inbox)
                                .setChange(
                                        FlagCodec.encode(new FlagChange.Add(Flags.of(Flag.SEEN))));
                int first = 1 + 16 * i;
                threads.execute(() -> {
                    for (int uid = first; uid < first + 16; uid++) {
                        node.messages()
                                .store(
                                        store.setOpId(RunningService.newOp())
                                                .setUids(
                                                        UidSetCodec.encode(UidSet.of(new Uid(uid))))
                                                .build());
                    }
                });
            }
        }
    }

    private static void deliver(RunningService node) throws Exception {
        var found =
                node.directory()
                        .findRecipient(
                                FindRecipientRequest.newBuilder()
                                        .setAddress("ada@example.org")
                                        .setForDelivery(true)
                                        .build());
        assertEquals(node.account, found.getAccountId());
        byte[] mail = RunningService.mail("two");
        AppendRequest.Builder start = node.start("INBOX", mail.length, Flags.NONE).toBuilder();
        start.getStartBuilder().setRunsFilter(true);
        var call = node.beginAppend();
        RunningService.write(call, start.build());
        RunningService.write(call, RunningService.piece(mail));
        RunningService.commit(call);
    }
}
