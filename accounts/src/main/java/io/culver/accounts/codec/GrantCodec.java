package io.culver.accounts.codec;

import com.google.protobuf.InvalidProtocolBufferException;
import io.culver.accounts.access.Grant;
import io.culver.accounts.access.LoginBasis;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.model.login.Identity;
import io.culver.proto.IdCodec;
import io.culver.proto.NameCodec;
import io.culver.proto.mailbox.v1.GrantClaims;
import java.time.Instant;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/** Encodes the content of grants, without a signature. */
public final class GrantCodec {
    private GrantCodec() {}

    public static Octets encode(Grant grant) {
        var message =
                GrantClaims.newBuilder()
                        .setAccountId(IdCodec.encode(grant.identity().account()))
                        .setUser(grant.identity().user().value())
                        .setCredential(grant.identity().credential())
                        .setSession(grant.session())
                        .setFrontEnd(grant.frontEnd())
                        .setBegan(grant.began().toEpochMilli())
                        .setEnd(grant.end().toEpochMilli())
                        .setBasis(encode(grant.basis()));
        grant.identity().expires().map(Instant::toEpochMilli).ifPresent(message::setExpires);
        grant.rights().stream().sorted().map(GrantCodec::encode).forEach(message::addRights);
        return Octets.wrap(message.build().toByteArray());
    }

    private static GrantClaims.Basis encode(LoginBasis basis) {
        return GrantClaims.Basis.newBuilder()
                .setUser(basis.user().value())
                .setCredential(basis.credential())
                .setPassword(basis.password())
                .setSecondFactor(basis.secondFactor())
                .build();
    }

    private static GrantClaims.Right encode(Grant.Right right) {
        return switch (right) {
            case READ -> GrantClaims.Right.READ;
            case WRITE -> GrantClaims.Right.WRITE;
        };
    }

    /** Fails with {@code PERMISSION_DENIED} for octets that are no grant. */
    public static Grant decode(Octets octets) {
        try {
            return decode(GrantClaims.parseFrom(octets.asReadOnlyBuffer()));
        } catch (InvalidProtocolBufferException malformed) {
            throw new MailException(MailError.PERMISSION_DENIED, "malformed grant");
        }
    }

    private static Grant decode(GrantClaims message) {
        var identity =
                new Identity(
                        IdCodec.accountId(message.getAccountId()),
                        NameCodec.loginName(message.getUser()),
                        message.getCredential(),
                        Optional.of(message.getExpires())
                                .filter(millis -> millis != 0)
                                .map(Instant::ofEpochMilli));
        return new Grant(
                identity,
                rights(message),
                message.getSession(),
                message.getFrontEnd(),
                Instant.ofEpochMilli(message.getBegan()),
                Instant.ofEpochMilli(message.getEnd()),
                message.hasBasis() ? decode(message.getBasis()) : LoginBasis.of(identity));
    }

    private static LoginBasis decode(GrantClaims.Basis it) {
        return new LoginBasis(
                NameCodec.loginName(it.getUser()),
                it.getCredential(),
                it.getPassword(),
                it.getSecondFactor());
    }

    /** Rights that this version does not know are left out. */
    private static Set<Grant.Right> rights(GrantClaims message) {
        Set<Grant.Right> rights = EnumSet.noneOf(Grant.Right.class);
        for (GrantClaims.Right right : message.getRightsList()) {
            switch (right) {
                case READ -> rights.add(Grant.Right.READ);
                case WRITE -> rights.add(Grant.Right.WRITE);
                case RIGHT_UNSPECIFIED, UNRECOGNIZED -> {}
            }
        }
        return rights;
    }
}
