package io.culver.proto.trust;

import com.google.protobuf.InvalidProtocolBufferException;
import io.culver.model.Origin;
import io.culver.proto.OriginCodec;
import io.culver.proto.mailbox.v1.EmailsGrpc;
import io.culver.proto.mailbox.v1.FiltersGrpc;
import io.culver.proto.mailbox.v1.JmapUsersGrpc;
import io.culver.proto.mailbox.v1.MailboxesGrpc;
import io.culver.proto.mailbox.v1.MaildropsGrpc;
import io.culver.proto.mailbox.v1.MessagesGrpc;
import io.culver.proto.model.v1.ModelProto;
import io.grpc.ClientInterceptor;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.stub.MetadataUtils;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The header in which a front end describes the session that requests a change. */
public final class OriginHeader {
    private static final Metadata.Key<byte[]> KEY =
            Metadata.Key.of("culver-origin-bin", Metadata.BINARY_BYTE_MARSHALLER);

    private static final Set<String> CHANGES =
            Stream.<MethodDescriptor<?, ?>>of(
                            EmailsGrpc.getSetMethod(),
                            EmailsGrpc.getEditMailboxesMethod(),
                            EmailsGrpc.getAddMethod(),
                            JmapUsersGrpc.getSubmitMethod(),
                            JmapUsersGrpc.getSetVacationMethod(),
                            JmapUsersGrpc.getSetSubscriptionMethod(),
                            MailboxesGrpc.getCreateMethod(),
                            MailboxesGrpc.getDeleteMethod(),
                            MailboxesGrpc.getRenameMethod(),
                            MailboxesGrpc.getSubscribeMethod(),
                            MailboxesGrpc.getSetMetadataMethod(),
                            MailboxesGrpc.getSetAclMethod(),
                            MaildropsGrpc.getRemoveMethod(),
                            MessagesGrpc.getAppendMethod(),
                            MessagesGrpc.getImportMethod(),
                            MessagesGrpc.getSettleAppendMethod(),
                            MessagesGrpc.getStoreMethod(),
                            MessagesGrpc.getExpungeMethod(),
                            MessagesGrpc.getCopyMethod(),
                            MessagesGrpc.getMoveMethod(),
                            FiltersGrpc.getRememberMethod())
                    .map(MethodDescriptor::getFullMethodName)
                    .collect(Collectors.toUnmodifiableSet());

    private OriginHeader() {}

    /** Whether the method changes an account. Other calls do without the header. */
    public static boolean belongsTo(MethodDescriptor<?, ?> method) {
        return CHANGES.contains(method.getFullMethodName());
    }

    /** Describes the client of a login. The call's grant has the rest. */
    public static void put(Origin.Client client, Metadata headers) {
        headers.put(KEY, OriginCodec.encode(client).toByteArray());
    }

    /** Adds the header to all calls. */
    public static ClientInterceptor of(Origin origin) {
        var headers = new Metadata();
        headers.put(KEY, OriginCodec.encode(origin).toByteArray());
        return MetadataUtils.newAttachHeadersInterceptor(headers);
    }

    /** What the caller claims; unknown if the header is missing or malformed. */
    public static Origin read(Metadata headers) {
        byte[] value = headers.get(KEY);
        try {
            return value == null
                    ? Origin.UNKNOWN
                    : OriginCodec.decode(ModelProto.Origin.parseFrom(value));
        } catch (InvalidProtocolBufferException _) {
            return Origin.UNKNOWN;
        }
    }
}
