package io.culver.mailbox.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import com.google.protobuf.ByteString;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.model.MailError;
import io.culver.model.ModSeq;
import io.culver.proto.GrpcErrors;
import io.culver.proto.mailbox.v1.AppendResponse;
import io.culver.proto.mailbox.v1.FetchRequest;
import io.culver.proto.mailbox.v1.ImportRequest;
import io.culver.proto.mailbox.v1.MessagesGrpc;
import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import java.io.IOException;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Import: many messages in a request, with email ids in a row, and indexed on request. */
class ImportTest {
    private RunningService running;

    @BeforeEach
    void start() throws IOException {
        running = new RunningService();
    }

    @AfterEach
    void stop() {
        running.close();
    }

    @Test
    void givesEachCallConsecutiveEmailIdsWhateverArrivesMeanwhile() throws Exception {
        var call = begin(first(MailboxLimits.APPEND_MESSAGES));
        for (int i = 0; i < 10; i++) {
            var _ = call.write(messages(ImportRequest.newBuilder(), 100).build());
            running.append("Drafts", RunningService.mail("meanwhile"));
        }
        AppendResponse appended = commit(call);

        var request =
                FetchRequest.newBuilder()
                        .setAccountId(running.account)
                        .setMailboxId(appended.getMailboxId())
                        .setUids(appended.getUids());
        List<Long> emails =
                running.messages().fetch(request.build()).next().getRows().getEmailIdsList();
        long first = emails.getFirst();
        assertEquals(LongStream.range(first, first + 1_000).boxed().toList(), emails);
    }

    @Test
    void notifiesTheSearchServiceOnlyOnRequest() throws Exception {
        var _ = commit(begin(messages(first(300), 300)));
        running.append("Drafts", RunningService.mail("gives a notification time to arrive"));
        assertEquals(List.of(), List.copyOf(running.search.notices));

        AppendResponse last = commit(begin(messages(first(1), 1).setIndex(true)));
        assertEquals(new ModSeq(last.getModSeq()), running.search.notices.take());
    }

    @ParameterizedTest(name = "{0} announced, {1} sent, {2} octets missing")
    @CsvSource({
        "0, 1, 0, INVALID",
        "-1, 1, 0, INVALID",
        "1001, 1, 0, LIMIT",
        "1000, 1001, 0, LIMIT",
        "200, 200, 1, INVALID",
        "1, 0, 0, INVALID"
    })
    void storesNothingOfACallThatIsWrong(int announced, int sent, int missing, MailError error) {
        ImportRequest.Builder request = messages(first(announced), sent);
        if (missing > 0) {
            ImportRequest.Piece.Builder last = request.getPiecesBuilder(sent - 1);
            last.setSize(last.getSize() + missing);
        }
        assertEquals(error, RunningService.refusal(() -> commit(begin(request))));
        assertEquals(0, running.open("INBOX").getStatus().getMessages());
    }

    private ImportRequest.Builder first(int messages) {
        return ImportRequest.newBuilder()
                .setAccountId(running.account)
                .setOpId(RunningService.newOp())
                .setMailbox("INBOX")
                .setMessages(messages);
    }

    private static ImportRequest.Builder messages(ImportRequest.Builder request, int count) {
        for (int i = 0; i < count; i++) {
            byte[] mail = RunningService.mail("number " + i);
            request.addPiecesBuilder().setSize(mail.length).setOctets(ByteString.copyFrom(mail));
        }
        return request;
    }

    private BlockingClientCall<ImportRequest, AppendResponse> begin(ImportRequest.Builder first)
            throws InterruptedException, StatusException {
        var call = MessagesGrpc.newBlockingV2Stub(running.messages().getChannel()).import_();
        var _ = call.write(first.build());
        return call;
    }

    private static AppendResponse commit(BlockingClientCall<ImportRequest, AppendResponse> call)
            throws InterruptedException {
        call.halfClose();
        try {
            AppendResponse response = call.read();
            assertNotNull(response);
            return response;
        } catch (StatusException e) {
            throw GrpcErrors.unchecked(e);
        }
    }
}
