package io.culver.mailbox.ingest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.domain.NewMessage;
import io.culver.mailbox.store.MessageStore;
import io.culver.mailbox.store.ThreadLinks;
import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.mime.MessageReader;
import io.culver.mime.ParsedMessage;
import io.culver.model.AccountId;
import io.culver.model.BlobId;
import io.culver.model.DataSize;
import io.culver.model.EmailId;
import io.culver.model.Flags;
import io.culver.model.InternalDate;
import io.culver.model.MessageMeta;
import io.culver.model.ThreadId;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ArrivingRepliesTest {
    private static final int LINKED = 65_536;

    private static MessageMeta reply(long number) {
        byte[] octets =
                ("Message-ID: <" + number + "@x>\r\nIn-Reply-To: <root@x>\r\n\r\n").getBytes(UTF_8);
        var reader = new MessageReader();
        reader.accept(octets, 0, octets.length);
        ParsedMessage it = reader.finish();
        return new MessageMeta(
                new BlobId(new UUID(0, number)),
                it.size(),
                "00".repeat(32),
                it.envelope(),
                it.structure(),
                it.header(),
                Optional.empty(),
                it.preview());
    }

    @Test
    @Tag("slow")
    void linksOnlyTheNewestRepliesOfAWholeAccount() {
        MessageStore store = MemoryStore.open().messages();
        var account = new AccountId(new UUID(1, 1));
        var replies = new ArrivingReplies(store, account);
        List<NewMessage> messages = new ArrayList<>();
        for (long it = 1; it <= LINKED + 1_000; it++) {
            replies.add(new EmailId(it), reply(it));
            messages.add(
                    new NewMessage(
                            new EmailId(it),
                            new DataSize(1),
                            Flags.NONE,
                            new InternalDate(Instant.EPOCH, ZoneOffset.UTC),
                            Optional.empty(),
                            new ThreadId(it)));
        }

        replies.link(messages.stream());

        var linked =
                store
                        .threads()
                        .find(
                                account,
                                IntStream.range(0, ThreadLinks.SLOTS)
                                        .boxed()
                                        .collect(Collectors.toSet()))
                        .stream()
                        .mapToLong(it -> it.thread().value())
                        .summaryStatistics();
        assertEquals(LINKED + 1_000, linked.getMax());
        assertTrue(
                linked.getMin() > 1_000 && linked.getCount() > 0.88 * LINKED,
                "some share a slot: " + linked);
    }
}
