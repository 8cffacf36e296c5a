package io.culver.mailbox.grpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Finds the account that a request concerns: its field {@code account_id}, or that of a message
 * which is defined inside the request, such as {@code AppendRequest.Start}.
 */
public final class RequestAccount {
    private static final Map<Descriptor, List<Place>> PLACES = new ConcurrentHashMap<>();

    private RequestAccount() {}

    /** A field {@code account_id}, and the fields that lead to it. */
    private record Place(List<FieldDescriptor> parents, FieldDescriptor account) {
        Optional<ByteString> read(Message request) {
            Message message = request;
            for (FieldDescriptor parent : parents) {
                if (!message.hasField(parent)) {
                    return Optional.empty();
                }
                message = (Message) message.getField(parent);
            }
            return Optional.of((ByteString) message.getField(account)).filter(it -> !it.isEmpty());
        }
    }

    /** The id of the account, if the request has one. */
    static Optional<ByteString> in(Message request) {
        for (Place place : places(request.getDescriptorForType())) {
            Optional<ByteString> account = place.read(request);
            if (account.isPresent()) {
                return account;
            }
        }
        return Optional.empty();
    }

    /** Whether requests of this type can concern an account. */
    public static boolean isIn(Descriptor type) {
        return !places(type).isEmpty();
    }

    /** Whether a request changes its account: then it has an operation id beside the account's. */
    static boolean isChange(Message request) {
        return places(request.getDescriptorForType()).stream()
                .anyMatch(it -> it.account().getContainingType().findFieldByName("op_id") != null);
    }

    private static List<Place> places(Descriptor type) {
        return PLACES.computeIfAbsent(type, it -> places(it, List.of()).toList());
    }

    private static Stream<Place> places(Descriptor type, List<FieldDescriptor> parents) {
        return type.getFields().stream()
                .flatMap(field -> {
                    if (field.getName().equals("account_id")) {
                        return Stream.of(new Place(parents, field));
                    }
                    boolean isInside =
                            field.getJavaType() == FieldDescriptor.JavaType.MESSAGE
                                    && !field.isRepeated()
                                    && type.equals(field.getMessageType().getContainingType());
                    return isInside
                            ? places(
                                    field.getMessageType(),
                                    Stream.concat(parents.stream(), Stream.of(field)).toList())
                            : Stream.of();
                });
    }
}
