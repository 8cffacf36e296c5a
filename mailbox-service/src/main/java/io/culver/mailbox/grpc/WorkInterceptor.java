package io.culver.mailbox.grpc;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.culver.model.AccountId;
import io.culver.proto.IdCodec;
import io.culver.proto.mailbox.v1.AddEmailRequest;
import io.culver.proto.mailbox.v1.AppendRequest;
import io.culver.proto.mailbox.v1.DescribeRequest;
import io.culver.proto.mailbox.v1.ReadRequest;
import io.culver.proto.trust.Caller;
import io.culver.proto.trust.ProcessRole;
import io.culver.runtime.memory.TransferMemory;
import io.culver.runtime.schedule.Job;
import io.culver.runtime.schedule.Workload;
import io.grpc.Context;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Runs the handlers of calls as jobs of the node's {@link Workload}. Calls that keep sessions and
 * the cluster alive, such as Watch, Renew and Announce, are always served.
 */
public final class WorkInterceptor implements ServerInterceptor {
    private static final String PACKAGE = "culver.mailbox.v1.";
    private static final Set<String> LOGINS =
            Set.of(
                    "Directory/LogIn",
                    "Directory/Authenticate",
                    "Directory/BeginScram",
                    "Submission/CheckLogin",
                    "Submission/LogIn",
                    "Submission/BeginScram");

    private final Workload workload;

    public WorkInterceptor(Workload workload) {
        this.workload = workload;
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        String method = call.getMethodDescriptor().getFullMethodName().substring(PACKAGE.length());
        if (LOGINS.contains(method)) {
            workload.requireRoom(); // logins take no slot: hashing has a queue of its own
        }
        Optional<Job.Kind> kind = kind(method);
        ServerCall.Listener<Q> handler = next.startCall(call, headers);
        if (kind.isEmpty()) {
            return handler;
        }
        var steps = new Steps<>(call, handler, kind.get());
        return call.getMethodDescriptor().getType().clientSendsOneMessage()
                ? steps
                : new UploadLeases<>(call, steps, TransferMemory.OF_THIS_PROCESS);
    }

    private static Optional<Job.Kind> kind(String method) {
        return Optional.ofNullable(
                switch (method) {
                    case "Messages/Fetch", "Messages/Describe", "Messages/Read" ->
                            Job.Kind.DOWNLOAD;
                    case "Messages/Search",
                            "Messages/SearchMailboxes",
                            "Messages/Sort",
                            "Messages/Thread",
                            "Emails/Query",
                            "Emails/QueryChanges" ->
                            Job.Kind.SEARCH;
                    case "Messages/SettleAppend",
                            "Changes/Since",
                            "Changes/News",
                            "Filters/Remember",
                            "Filters/PermitSending",
                            "Filters/NoteUndelivered" ->
                            Job.Kind.SEQUEL;
                    case "Changes/Vanished",
                            "JmapUsers/Upload",
                            "JmapUsers/ReadUpload",
                            "Filters/MaySendAs",
                            "Directory/FindRecipient",
                            "Directory/ExpandGroup",
                            "Quotas/HasRoom" ->
                            Job.Kind.COMMAND;
                    case "Changes/Contents",
                            "Changes/Losses",
                            "Changes/KeptContents",
                            "Changes/LargeContents",
                            "Directory/AccountIds",
                            "Sweeping/Sweep" ->
                            Job.Kind.BACKGROUND;
                    default ->
                            switch (method.substring(0, method.indexOf('/'))) {
                                case "Emails", "Mailboxes", "Maildrops", "Messages" ->
                                        Job.Kind.COMMAND;
                                case "Indexes" -> Job.Kind.BACKGROUND;
                                default -> null;
                            };
                });
    }

    /** Without TLS, search nodes are known by their requests, which name no mailbox. */
    private static boolean isIndexing(ServerCall<?, ?> call, Message request) {
        return Caller.of(call)
                .map(it -> it.name().role() == ProcessRole.SEARCH)
                .orElseGet(() ->
                        (request instanceof DescribeRequest describe
                                        && describe.getMailboxId() == 0)
                                || (request instanceof ReadRequest read
                                        && read.getMailboxId() == 0));
    }

    /** Whether this is the retry of a change with an unknown outcome. */
    private static boolean mayBeDone(Message request) {
        Message change =
                request instanceof AppendRequest append
                        ? append.getStart()
                        : request instanceof AddEmailRequest add ? add.getStart() : request;
        FieldDescriptor field = change.getDescriptorForType().findFieldByName("may_be_done");
        return field != null && change.getField(field).equals(true);
    }

    /** Each event of a call is a step, so an upload holds no slot between its pieces. */
    private final class Steps<Q> extends SimpleForwardingServerCallListener<Q> {
        private final ServerCall<Q, ?> call;
        private final Job.Kind kind;
        private @Nullable Job job;
        private boolean isOver;

        Steps(ServerCall<Q, ?> call, ServerCall.Listener<Q> handler, Job.Kind kind) {
            super(handler);
            this.call = call;
            this.kind = kind;
        }

        @Override
        public void onMessage(Q request) {
            if (job == null && !isOver) {
                isOver = true; // unless it is accepted
                job = accept((Message) request);
                isOver = false;
            }
            if (call.getMethodDescriptor().getType().clientSendsOneMessage()) {
                super.onMessage(request); // the handler runs at the half-close
            } else {
                step(() -> super.onMessage(request));
            }
        }

        private Job accept(Message request) {
            Job.Kind actual = mayBeDone(request) ? Job.Kind.SEQUEL : kind;
            Optional<AccountId> user =
                    RequestAccount.in(request).map(it -> IdCodec.accountUse(it).user());
            return workload.accept(
                    isIndexing(call, request) ? Job.Kind.BACKGROUND : actual,
                    user,
                    Context.current()::isCancelled);
        }

        @Override
        public void onHalfClose() {
            if (job == null && !isOver) {
                super.onHalfClose(); // the handler reports the missing request
            } else {
                step(super::onHalfClose);
            }
        }

        /** Work whose caller has given up meanwhile is dropped. */
        private void step(Runnable work) {
            Job accepted = job;
            if (accepted != null && !isOver) {
                isOver = true; // unless it gets a slot
                accepted.run(() -> {
                    isOver = call.isCancelled();
                    if (!isOver) {
                        work.run();
                    }
                });
            }
        }
    }
}
