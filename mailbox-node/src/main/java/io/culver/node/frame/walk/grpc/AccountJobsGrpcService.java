package io.culver.node.frame.walk.grpc;

import io.culver.mailbox.grpc.Streaming;
import io.culver.node.frame.walk.job.JobOrder;
import io.culver.node.frame.walk.job.News;
import io.culver.proto.IdCodec;
import io.culver.proto.NameCodec;
import io.culver.proto.mailbox.v1.AccountJobsGrpc;
import io.culver.proto.mailbox.v1.RunJobRequest;
import io.culver.proto.mailbox.v1.RunJobResponse;
import io.grpc.stub.StreamObserver;
import java.util.Optional;
import java.util.function.Consumer;

/** The gRPC service {@code culver.mailbox.v1.AccountJobs}. */
public final class AccountJobsGrpcService extends AccountJobsGrpc.AccountJobsImplBase {
    /** Runs the job with this name here. */
    public interface Jobs {
        void run(String name, JobOrder order, Consumer<News> out);
    }

    private final Jobs jobs;
    private final Streaming streaming;

    public AccountJobsGrpcService(Jobs jobs, Streaming streaming) {
        this.jobs = jobs;
        this.streaming = streaming;
    }

    @Override
    public void runJob(RunJobRequest request, StreamObserver<RunJobResponse> responses) {
        var order =
                new JobOrder(
                        IdCodec.accountId(request.getAccountId()),
                        Optional.of(request.getLogin())
                                .filter(it -> !it.isEmpty())
                                .map(NameCodec::loginName),
                        request.getArgument());
        streaming.answer(
                responses, out -> jobs.run(request.getJob(), order, it -> out.accept(encode(it))));
    }

    private static RunJobResponse encode(News news) {
        return RunJobResponse.newBuilder()
                .addAllCounts(news.counts())
                .setNote(news.note().orElse(""))
                .build();
    }
}
