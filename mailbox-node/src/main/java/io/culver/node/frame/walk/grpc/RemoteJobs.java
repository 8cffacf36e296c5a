package io.culver.node.frame.walk.grpc;

import io.culver.model.LoginName;
import io.culver.node.frame.walk.job.JobOrder;
import io.culver.node.frame.walk.job.News;
import io.culver.proto.IdCodec;
import io.culver.proto.Responses;
import io.culver.proto.mailbox.v1.AccountJobsGrpc;
import io.culver.proto.mailbox.v1.RunJobRequest;
import io.culver.proto.mailbox.v1.RunJobResponse;
import io.culver.proto.routing.Nodes;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/** Runs jobs at the nodes of their accounts. */
public record RemoteJobs(Nodes nodes) {
    /** A job is silent while it waits behind commands, or replays a long log. */
    private static final Duration SILENCE = Duration.ofMinutes(10);

    public void run(String job, JobOrder order, Consumer<News> out) {
        var request =
                RunJobRequest.newBuilder()
                        .setJob(job)
                        .setAccountId(IdCodec.encode(order.account()))
                        .setLogin(order.login().map(LoginName::value).orElse(""))
                        .setArgument(order.argument())
                        .build();
        Responses.takeAll(
                AccountJobsGrpc.newBlockingV2Stub(nodes.of(order.account())).runJob(request),
                SILENCE,
                it -> out.accept(decode(it)));
    }

    private static News decode(RunJobResponse response) {
        return new News(
                response.getCountsList(),
                Optional.of(response.getNote()).filter(it -> !it.isEmpty()));
    }
}
