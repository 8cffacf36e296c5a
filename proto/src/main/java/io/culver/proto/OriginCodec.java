package io.culver.proto;

import com.google.protobuf.ByteString;
import io.culver.model.LoginName;
import io.culver.model.Optionals;
import io.culver.model.Origin;
import io.culver.proto.model.v1.ModelProto;
import io.culver.proto.model.v1.ModelProto.Origin.Kind;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Instant;
import java.util.Optional;

/** The sessions that made changes. */
public final class OriginCodec {
    private OriginCodec() {}

    public static ModelProto.Origin encode(Origin origin) {
        var message = ModelProto.Origin.newBuilder();
        return switch (origin) {
            case Origin.Unknown _ -> message.build();
            case Origin.Login(var session, var began, var credential, var client) ->
                    message.mergeFrom(encode(client))
                            .setSession(session)
                            .setBegan(began.toEpochMilli())
                            .setCredential(credential)
                            .build();
            case Origin.Delivery(var session) ->
                    message.setKind(Kind.DELIVERY).setSession(session).build();
            case Origin.Filter(var session) ->
                    message.setKind(Kind.FILTER).setSession(session).build();
            case Origin.Operator(var by, var isUser, var undoes, var restoresFolder) ->
                    message.setKind(Kind.OPERATOR)
                            .setCaller(by.map(LoginName::value).orElse(""))
                            .setByUser(isUser)
                            .setRestoresFolder(restoresFolder)
                            .setUndoesFirst(undoes.map(Origin.Undone::first).orElse(0L))
                            .setUndoesLast(undoes.map(Origin.Undone::last).orElse(0L))
                            .build();
        };
    }

    /** A login of which only the client is known. */
    public static ModelProto.Origin encode(Origin.Client client) {
        var message =
                ModelProto.Origin.newBuilder().setKind(Kind.LOGIN).setProgram(client.program());
        client.address().ifPresent(it -> message.setAddress(ByteString.copyFrom(it.getAddress())));
        return message.build();
    }

    /** Never fails: kinds of later versions are unknown, and so is what is malformed. */
    public static Origin decode(ModelProto.Origin message) {
        return switch (message.getKind()) {
            case LOGIN ->
                    new Origin.Login(
                            message.getSession(),
                            Instant.ofEpochMilli(message.getBegan()),
                            message.getCredential(),
                            new Origin.Client(message.getProgram(), address(message.getAddress())));
            case DELIVERY -> new Origin.Delivery(message.getSession());
            case FILTER -> new Origin.Filter(message.getSession());
            case OPERATOR ->
                    new Origin.Operator(
                            caller(message.getCaller()),
                            message.getByUser(),
                            undone(message),
                            message.getRestoresFolder());
            case KIND_UNSPECIFIED, UNRECOGNIZED -> Origin.UNKNOWN;
        };
    }

    private static Optional<Origin.Undone> undone(ModelProto.Origin message) {
        return message.getUndoesFirst() == 0
                ? Optional.empty()
                : Optional.of(new Origin.Undone(message.getUndoesFirst(), message.getUndoesLast()));
    }

    private static Optional<LoginName> caller(String name) {
        return name.isEmpty() ? Optional.empty() : Optionals.ifValid(() -> new LoginName(name));
    }

    private static Optional<InetAddress> address(ByteString octets) {
        try {
            return octets.isEmpty()
                    ? Optional.empty()
                    : Optional.of(InetAddress.getByAddress(octets.toByteArray()));
        } catch (UnknownHostException wrongLength) {
            return Optional.empty();
        }
    }
}
