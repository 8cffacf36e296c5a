package io.culver.search;

import io.culver.model.AccountId;
import io.culver.model.DataSize;
import io.culver.model.ModSeq;
import io.culver.model.SearchCriteria;
import io.culver.proto.CriteriaCodec;
import io.culver.proto.IdCodec;
import io.culver.proto.search.v1.AdvanceRequest;
import io.culver.proto.search.v1.CountPlainRequest;
import io.culver.proto.search.v1.PurgeRequest;
import io.culver.proto.search.v1.QueryRequest;
import io.culver.proto.search.v1.SearchGrpc;
import io.culver.proto.search.v1.UpkeepGrpc;
import io.culver.search.copy.CopySettings;
import io.culver.search.copy.CopyStore;
import io.culver.search.index.KeySource;
import io.culver.search.ingest.AccountFeed;
import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.stream.LongStream;
import org.roaringbitmap.longlong.Roaring64NavigableMap;

/** A search node and its caller, over gRPC within the process. */
final class SearchRig implements AutoCloseable {
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final SearchService service;
    private final Server server;
    private final ManagedChannel channel;

    SearchRig(SearchConfig config, AccountFeed feed, CopyStore copies) throws IOException {
        this(config, feed, copies, KeySource.NONE);
    }

    SearchRig(SearchConfig config, AccountFeed feed, CopyStore copies, KeySource keys)
            throws IOException {
        service =
                SearchService.start(
                        config, feed, copies, keys, Clock.systemUTC(), new SecureRandom(), meters);
        String name = UUID.randomUUID().toString();
        server =
                InProcessServerBuilder.forName(name)
                        .executor(Executors.newVirtualThreadPerTaskExecutor())
                        .addService(service.definition())
                        .addService(service.upkeep())
                        .build()
                        .start();
        channel = InProcessChannelBuilder.forName(name).build();
    }

    /** A node that uploads each change of an index at once. */
    static SearchConfig config(Path directory) {
        return SearchConfig.of(directory)
                .withAttachments(false)
                .withCopies(new CopySettings(true, 1, Duration.ZERO, DataSize.ofMebibytes(1 << 20)))
                .asNode("");
    }

    List<Long> find(AccountId account, SearchCriteria criteria, ModSeq seq) {
        return find(account, criteria, seq, false);
    }

    List<Long> findStandingIn(AccountId account, SearchCriteria criteria, ModSeq seq) {
        return find(account, criteria, seq, true);
    }

    private List<Long> find(
            AccountId account, SearchCriteria criteria, ModSeq seq, boolean isStandingIn) {
        var request =
                QueryRequest.newBuilder()
                        .setAccountId(IdCodec.encode(account))
                        .setMinSeq(seq.value())
                        .addCriteria(CriteriaCodec.encode(criteria))
                        .setIsStandingIn(isStandingIn);
        var emails = new Roaring64NavigableMap();
        try (var in =
                new DataInputStream(stub().query(request.build()).getEmailIds(0).newInput())) {
            emails.deserializePortable(in);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return LongStream.of(emails.toArray()).boxed().toList();
    }

    void advance(AccountId account, boolean isStandingIn) {
        stub().advance(
                        AdvanceRequest.newBuilder()
                                .setAccountId(IdCodec.encode(account))
                                .setIsStandingIn(isStandingIn)
                                .build());
    }

    void purge(AccountId account, boolean isDeleted) {
        stub().purge(
                        PurgeRequest.newBuilder()
                                .setAccountId(IdCodec.encode(account))
                                .setIsDeleted(isDeleted)
                                .build());
    }

    long countPlain() {
        return UpkeepGrpc.newBlockingStub(channel)
                .countPlain(CountPlainRequest.getDefaultInstance())
                .getIndexes();
    }

    private SearchGrpc.SearchBlockingStub stub() {
        return SearchGrpc.newBlockingStub(channel).withDeadlineAfter(Duration.ofMinutes(1));
    }

    Channel channel() {
        return channel;
    }

    MeterRegistry meters() {
        return meters;
    }

    /** The value of a counter or gauge. */
    long metric(String name) {
        return (long) meters.get(name).meter().measure().iterator().next().getValue();
    }

    @Override
    public void close() {
        channel.shutdownNow();
        server.shutdownNow();
        service.close();
    }
}
