package io.culver.mailbox.grpc;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.culver.proto.log.AuditLine;
import io.culver.proto.mailbox.v1.AccountParts;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;

/**
 * Logs each call of the operator's commands: what was done, to which account, and with what result.
 * Of a request, only names are logged, as it may contain a password.
 */
public final class AdministrationLog implements ServerInterceptor {
    private static final Pattern WORD = Pattern.compile("(?<=[a-z])(?=[A-Z])");

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        var logged = new LoggedCall<>(call, action(call.getMethodDescriptor()));
        return new SimpleForwardingServerCallListener<>(next.startCall(logged, headers)) {
            @Override
            public void onMessage(Q request) {
                // Of a stream, only the first request has the name.
                logged.account = logged.account.isEmpty() ? login(request) : logged.account;
                if (request instanceof AccountParts parts) {
                    logged.name(parts);
                }
                super.onMessage(request);
            }

            @Override
            public void onCancel() {
                logged.end(Status.Code.CANCELLED.name());
                super.onCancel();
            }
        };
    }

    /** Such as {@code set-password}. */
    private static String action(MethodDescriptor<?, ?> method) {
        String name = Objects.requireNonNull(method.getBareMethodName());
        return WORD.matcher(name).replaceAll("-").toLowerCase(Locale.ROOT);
    }

    /** Empty if the request has no such field. */
    private static String login(Object request) {
        if (request instanceof Message message) {
            FieldDescriptor field = message.getDescriptorForType().findFieldByName("login");
            return field == null ? "" : message.getField(field).toString();
        }
        return "";
    }

    private static final class LoggedCall<Q, R> extends SimpleForwardingServerCall<Q, R> {
        private final AtomicBoolean hasEnded = new AtomicBoolean();
        private final String action;
        private volatile String account = "";
        private volatile String moved = "";

        LoggedCall(ServerCall<Q, R> call, String action) {
            super(call);
            this.action = action;
        }

        /** The first message of a moved account has its names, the last one its login name. */
        void name(AccountParts parts) {
            moved = parts.hasEnd() ? parts.getEnd().getLogin() : moved;
            moved = parts.getBeginning().getNamesList().stream().findFirst().orElse(moved);
            account = moved;
        }

        /** May be called twice, as the handler of a cancelled call may still close it. */
        void end(String result) {
            if (hasEnded.compareAndSet(false, true)) {
                boolean isSuccess = result.equals(Status.Code.OK.name());
                new AuditLine(getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR))
                        .event("iam", action, isSuccess)
                        .reason(isSuccess ? "" : result)
                        .with("user.target.name", account)
                        .log("Operator's command");
            }
        }

        @Override
        public void close(Status status, Metadata trailers) {
            end(MetricsInterceptor.result(status, trailers));
            super.close(status, trailers);
        }
    }
}
