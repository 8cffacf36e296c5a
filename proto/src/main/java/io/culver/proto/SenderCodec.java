package io.culver.proto;

import io.culver.model.login.Identity;
import io.culver.proto.mailbox.v1.Sender;

/** Users who have logged in to send mail. */
public final class SenderCodec {
    private SenderCodec() {}

    public static Sender encode(Identity identity) {
        return Sender.newBuilder()
                .setAccountId(IdCodec.encode(identity.account()))
                .setUser(identity.user().value())
                .setCredential(identity.credential())
                .setServerProof(OctetsCodec.encode(identity.serverProof()))
                .build();
    }

    public static Identity decode(Sender message) {
        return new Identity(
                        IdCodec.accountId(message.getAccountId()),
                        NameCodec.loginName(message.getUser()),
                        message.getCredential())
                .withServerProof(OctetsCodec.decode(message.getServerProof()));
    }
}
