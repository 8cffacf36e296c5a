package io.culver.search.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.protobuf.ByteString;
import io.culver.model.AccountId;
import io.culver.model.MailException;
import io.culver.proto.IdCodec;
import io.culver.proto.mailbox.v1.AccountIdsRequest;
import io.culver.proto.mailbox.v1.AccountIdsResponse;
import io.culver.proto.mailbox.v1.DirectoryGrpc;
import io.culver.proto.routing.Nodes;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Asks mailbox nodes which of 500 accounts exist. */
class GrpcAccountFeedTest {
    private static final Set<AccountId> STORED = accounts(50, 5_000);

    private enum Node {
        CURRENT,
        FAILING
    }

    /** The number of accounts in each request. */
    private final List<Integer> requests = new CopyOnWriteArrayList<>();

    private static Set<AccountId> accounts(int from, int to) {
        return IntStream.range(from, to)
                .mapToObj(it -> new AccountId(new UUID(1, it)))
                .collect(Collectors.toSet());
    }

    @Test
    void asksAboutItsOwnAccountsInBatches() throws IOException {
        assertEquals(accounts(50, 500), existing(Node.CURRENT, Node.CURRENT, Node.CURRENT));
        assertEquals(List.of(200, 200, 100), requests);
    }

    @Test
    void failsIfOneBatchFails() {
        assertThrows(MailException.class, () -> existing(Node.CURRENT, Node.FAILING));
    }

    /** Each call reaches the next of these nodes. */
    private Set<AccountId> existing(Node... nodes) throws IOException {
        var directory =
                new DirectoryGrpc.DirectoryImplBase() {
                    @Override
                    public void accountIds(
                            AccountIdsRequest request, StreamObserver<AccountIdsResponse> out) {
                        requests.add(request.getAmongCount());
                        answer(nodes[requests.size() - 1], request.getAmongList(), out);
                    }
                };
        String name = UUID.randomUUID().toString();
        Server server = InProcessServerBuilder.forName(name).addService(directory).build().start();
        ManagedChannel channel = InProcessChannelBuilder.forName(name).build();
        try {
            return new GrpcAccountFeed(Nodes.one(channel)).existing(accounts(0, 500));
        } finally {
            channel.shutdownNow();
            server.shutdownNow();
        }
    }

    private static void answer(
            Node node, List<ByteString> among, StreamObserver<AccountIdsResponse> out) {
        if (node == Node.FAILING) {
            out.onError(Status.UNAVAILABLE.asException());
            return;
        }
        var response = AccountIdsResponse.newBuilder();
        STORED.stream()
                .map(IdCodec::encode)
                .filter(among::contains)
                .forEach(response::addAccountIds);
        out.onNext(response.build());
        out.onCompleted();
    }
}
