package io.culver.proto;

import io.culver.model.login.LoginClient;
import io.culver.model.login.PastLogins;
import java.time.Instant;

/** Entries of a login history. */
public final class PastLoginsCodec {
    private PastLoginsCodec() {}

    public static io.culver.proto.mailbox.v1.PastLogins encode(PastLogins logins) {
        return io.culver.proto.mailbox.v1.PastLogins.newBuilder()
                .setClient(LoginCodec.encode(logins.client()))
                .setCredential(logins.credential())
                .setFailure(logins.failure())
                .setFirst(logins.first().toEpochMilli())
                .setLast(logins.last().toEpochMilli())
                .setCount(logins.count())
                .setRepeats(logins.repeats())
                .setSending(logins.client().isSending())
                .build();
    }

    public static PastLogins decode(io.culver.proto.mailbox.v1.PastLogins message) {
        LoginClient client = LoginCodec.decode(message.getClient());
        return new PastLogins(
                message.getSending() ? client.sending() : client,
                message.getCredential(),
                message.getFailure(),
                Instant.ofEpochMilli(message.getFirst()),
                Instant.ofEpochMilli(message.getLast()),
                message.getCount(),
                message.getRepeats());
    }
}
