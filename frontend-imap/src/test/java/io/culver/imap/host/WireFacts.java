package io.culver.imap.host;

import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Records which fields, values of enums and status codes each method has carried. */
public final class WireFacts implements ServerInterceptor {
    private volatile @Nullable Set<String> facts; // null while nothing is recorded

    /** Begins a new record, which fills until the next one begins. */
    public Set<String> begin() {
        Set<String> next = ConcurrentHashMap.newKeySet();
        facts = next;
        return next;
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        if (facts == null) {
            return next.startCall(call, headers);
        }
        String method = call.getMethodDescriptor().getFullMethodName();
        var responses =
                new SimpleForwardingServerCall<>(call) {
                    @Override
                    public void sendMessage(R response) {
                        addFields(method + " returns", response);
                        super.sendMessage(response);
                    }

                    @Override
                    public void close(Status status, Metadata trailers) {
                        add(method + " ends " + status.getCode());
                        super.close(status, trailers);
                    }
                };
        return new SimpleForwardingServerCallListener<>(next.startCall(responses, headers)) {
            @Override
            public void onMessage(Q request) {
                addFields(method + " takes", request);
                super.onMessage(request);
            }
        };
    }

    private void addFields(String prefix, Object value) {
        if (value instanceof Message message) {
            message.getAllFields().forEach((field, it) -> addField(prefix, field, it));
        }
    }

    private void addField(String prefix, FieldDescriptor field, Object value) {
        String fact = prefix + " " + field.getFullName();
        add(fact);
        switch (value) {
            case List<?> values -> values.forEach(it -> addField(prefix, field, it));
            case EnumValueDescriptor constant -> add(fact + "=" + constant.getName());
            default -> addFields(prefix, value);
        }
    }

    private void add(String fact) {
        Set<String> current = facts;
        if (current != null) {
            current.add(fact);
        }
    }
}
