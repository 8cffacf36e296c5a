package io.culver.mailbox.contents;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.mailbox.domain.NewMessage;
import io.culver.mailbox.owner.OwnerRig;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.watch.NewMailNotices;
import io.culver.model.AccountUse;
import io.culver.model.DataSize;
import io.culver.model.EmailId;
import io.culver.model.Flags;
import io.culver.testkit.ManualClock;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;

class DuplicateContentsTest {
    @Test
    void aContentThatCannotBeReadKeepsNoOtherBack() {
        var rig = new OwnerRig(1);
        Store store = rig.store();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var notices = new NewMailNotices((_, _) -> {}, Runnable::run);
            var appends =
                    new AppendMessages(
                            rig.node(),
                            store,
                            notices,
                            new ManualClock(),
                            rig.random(),
                            threads,
                            false);
            var reads = new ReadContents(store, threads, new DamagedContents(rig.meters()));
            Upload upload = appends.beginContent(AccountUse.own(OwnerRig.ACCOUNT));
            for (int i = 0; i < 150; i++) {
                byte[] octets = ("Subject: " + i + "\r\n\r\n").getBytes(StandardCharsets.US_ASCII);
                upload.start(new DataSize(octets.length), Flags.NONE, Optional.empty());
                upload.write(ByteBuffer.wrap(octets));
            }
            List<NewMessage> messages = new ArrayList<>(upload.store());
            messages.add(7, OwnerRig.message(new EmailId(1_000_000)));

            var ids = new DuplicateContents(reads, appends).of(OwnerRig.ACCOUNT, messages);

            assertEquals(150, ids.size());
            ids.forEach((original, duplicate) -> {
                var metas =
                        store.messages()
                                .get(OwnerRig.ACCOUNT, List.of(original, duplicate))
                                .found()
                                .values();
                assertEquals(2, metas.size());
                assertEquals(1, metas.stream().map(it -> it.decode().sha256()).distinct().count());
            });
        }
    }
}
