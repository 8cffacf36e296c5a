package io.culver.mailbox.grpc;

import static io.culver.mailbox.grpc.RunningService.mail;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import io.culver.proto.UidSetCodec;
import io.culver.proto.mailbox.v1.FetchRequest;
import io.culver.proto.mailbox.v1.FetchResponse;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Messages that Fetch returns with their rows. */
class SmallMessagesTest {
    private RunningService running;

    @BeforeEach
    void start() throws IOException {
        running = new RunningService();
    }

    @AfterEach
    void stop() {
        running.close();
    }

    private FetchRequest.Builder request() {
        UidSet all = UidSet.of(new Uid(1), new Uid(Uid.MAX));
        return FetchRequest.newBuilder()
                .setAccountId(running.account)
                .setMailboxId(running.open("INBOX").getStatus().getMailboxId())
                .setUids(UidSetCodec.encode(all));
    }

    private List<ByteString> contents(FetchRequest.Builder request) {
        FetchResponse response = running.messages().fetch(request.build()).next();
        return response.getContentsList().stream().map(FetchResponse.Content::getOctets).toList();
    }

    @Test
    void comeIfRequested() throws Exception {
        running.append("INBOX", mail("one"), mail("two"));
        assertEquals(List.of(), contents(request()));
        assertEquals(
                List.of(ByteString.copyFrom(mail("one")), ByteString.copyFrom(mail("two"))),
                contents(request().setContents(true)));
    }

    @Test
    void doNotComeIfTheyAreLargeTogether() throws Exception {
        byte[] half = mail("x".repeat(MailboxLimits.CONTENTS_WITH_ROWS / 2));
        running.append("INBOX", half);
        assertEquals(1, contents(request().setContents(true)).size());
        running.append("INBOX", half);
        assertEquals(0, contents(request().setContents(true)).size());
    }
}
