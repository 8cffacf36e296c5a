package io.culver.proto;

import com.google.protobuf.ByteString;
import io.culver.model.Network;
import io.culver.model.login.AppPassword;
import io.culver.model.login.AppPassword.Access;
import io.culver.proto.model.v1.ModelProto;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** App passwords without their secrets. */
public final class AppPasswordCodec {
    private AppPasswordCodec() {}

    public static ModelProto.AppPassword encode(AppPassword password) {
        var message =
                ModelProto.AppPassword.newBuilder()
                        .setId(password.id())
                        .setName(password.terms().name())
                        .setCreated(password.created().toEpochMilli())
                        .setReadOnly(password.terms().isReadOnly())
                        .setNoSend(password.terms().access() == Access.NO_SEND)
                        .setSendOnly(password.terms().access() == Access.SEND_ONLY)
                        .addAllNetworks(networks(password.terms()));
        password.terms().expires().ifPresent(time -> message.setExpires(time.toEpochMilli()));
        password.lastUse()
                .ifPresent(use ->
                        message.setUsed(use.time().toEpochMilli())
                                .setUsedFrom(ByteString.copyFrom(use.address().getAddress())));
        return message.build();
    }

    public static AppPassword decode(ModelProto.AppPassword message) {
        return new AppPassword(
                message.getId(),
                Instant.ofEpochMilli(message.getCreated()),
                terms(
                        message.getName(),
                        message.hasExpires() ? Optional.of(message.getExpires()) : Optional.empty(),
                        message.getNetworksList(),
                        access(message.getReadOnly(), message.getNoSend(), message.getSendOnly())),
                message.hasUsed()
                        ? Optional.of(
                                new AppPassword.Use(
                                        Instant.ofEpochMilli(message.getUsed()),
                                        LoginCodec.address(message.getUsedFrom())))
                        : Optional.empty());
    }

    /** Fails with {@code INVALID} if there are several restrictions. */
    private static Access access(boolean isReadOnly, boolean isNoSend, boolean isSendOnly) {
        return Malformed.unless(
                () -> Access.of(isReadOnly, isNoSend, isSendOnly),
                "several restrictions of an app password");
    }

    /** The networks as text. */
    public static List<String> networks(AppPassword.Terms terms) {
        return terms.networks().stream().map(Network::toString).toList();
    }

    /**
     * Decodes the terms of an app password. Fails with {@code INVALID}.
     *
     * @param expires in milliseconds since 1970-01-01T00:00:00Z
     */
    private static AppPassword.Terms terms(
            String name, Optional<Long> expires, List<String> networks, Access access) {
        return Malformed.unless(
                () ->
                        new AppPassword.Terms(
                                name,
                                expires.map(Instant::ofEpochMilli),
                                networks.stream().map(Network::parse).toList(),
                                access),
                "malformed name or network of an app password");
    }
}
