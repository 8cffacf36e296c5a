package io.culver.transfer.mail;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.culver.model.AccountId;
import io.culver.model.Flags;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.model.Octets;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import io.culver.proto.UidSetCodec;
import io.culver.proto.mailbox.v1.AppendResponse;
import io.culver.proto.mailbox.v1.ImportRequest;
import io.culver.proto.mailbox.v1.MessagesGrpc;
import io.culver.transfer.grpc.AccountMail;
import io.culver.transfer.mailfile.FoundMessage;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Batches are transferred at the same time, and committed one after the other. */
class UploadQueueTest {
    private final SlowService service = new SlowService();
    private final List<Long> results = new ArrayList<>();
    private Server server;
    private ManagedChannel channel;
    private UploadQueue uploads;

    @BeforeEach
    void start() throws IOException {
        String name = UUID.randomUUID().toString();
        server = InProcessServerBuilder.forName(name).addService(service).build().start();
        channel = InProcessChannelBuilder.forName(name).build();
        var account = new AccountId(new UUID(1, 1));
        var mail = new AccountMail(channel, account, new SplittableRandom(1));
        uploads = new UploadQueue(mail, result -> results.add(result.octets()));
    }

    @AfterEach
    void stop() {
        channel.shutdownNow();
        server.shutdownNow();
    }

    @Test
    void transfersTheNextBatchBeforeThePreviousOneIsCommitted() throws InterruptedException {
        uploads.add(batch("1"));
        StreamObserver<AppendResponse> first = service.commits.take();
        uploads.add(batch("22"));
        assertEquals("1", service.received.take());
        assertEquals("22", service.received.take());

        assertEquals(0, service.commits.size());
        answer(first);
        answer(service.commits.take());
        uploads.awaitAll();
        assertEquals(List.of(1L, 2L), results);
    }

    @Test
    void commitsNothingAfterAFailure() throws InterruptedException {
        uploads.add(batch("1"));
        uploads.add(batch("22"));
        List<String> received = List.of(service.received.take(), service.received.take());
        assertEquals(Set.of("1", "22"), Set.copyOf(received));

        service.commits.take().onError(Status.UNAVAILABLE.asRuntimeException());

        var failure = assertThrows(MailException.class, uploads::awaitAll);
        assertEquals("cancelled", service.received.take());
        assertEquals(0, service.commits.size());
        assertEquals(MailError.OUTCOME_UNKNOWN, failure.error());
        assertEquals(failure, assertThrows(MailException.class, () -> uploads.add(batch("3"))));
        assertEquals(List.of(), results);
    }

    private static void answer(StreamObserver<AppendResponse> call) {
        call.onNext(
                AppendResponse.newBuilder()
                        .setUids(UidSetCodec.encode(UidSet.of(new Uid(1), new Uid(1))))
                        .build());
        call.onCompleted();
    }

    private static UploadBatch batch(String text) {
        var batch = new UploadBatch(MailboxName.INBOX);
        Octets octets = Octets.wrap(text.getBytes(StandardCharsets.US_ASCII));
        batch.add(new FoundMessage(text, octets, Flags.NONE, Optional.empty(), ""), List.of());
        return batch;
    }

    /** Lets the test answer the calls. */
    private static final class SlowService extends MessagesGrpc.MessagesImplBase {
        private final BlockingQueue<String> received = new LinkedBlockingQueue<>();
        private final BlockingQueue<StreamObserver<AppendResponse>> commits =
                new LinkedBlockingQueue<>();

        @Override
        public StreamObserver<ImportRequest> import_(StreamObserver<AppendResponse> response) {
            return new StreamObserver<>() {
                @Override
                public void onNext(ImportRequest request) {
                    request.getPiecesList()
                            .forEach(it -> received.add(it.getOctets().toStringUtf8()));
                }

                @Override
                public void onError(Throwable failure) {
                    received.add("cancelled");
                }

                @Override
                public void onCompleted() {
                    commits.add(response);
                }
            };
        }
    }
}
