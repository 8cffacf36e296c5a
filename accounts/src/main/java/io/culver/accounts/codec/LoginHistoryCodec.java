package io.culver.accounts.codec;

import io.culver.model.AccountId;
import io.culver.model.Octets;
import io.culver.model.login.PastLogins;
import io.culver.proto.PastLoginsCodec;
import io.culver.proto.storage.v1.LoginsProto;
import io.culver.storage.codec.ChecksummedFrame;
import java.util.List;

/** Encodes the login history of an account. */
public final class LoginHistoryCodec {
    private LoginHistoryCodec() {}

    public static Octets encode(List<PastLogins> logins, AccountId account) {
        var message = LoginsProto.LoginHistory.newBuilder();
        logins.forEach(it -> message.addLogins(PastLoginsCodec.encode(it)));
        return ChecksummedFrame.seal(message.build(), place(account));
    }

    /** Decodes the history of this account. Can fail with {@code CORRUPTION}. */
    public static List<PastLogins> decode(Octets octets, AccountId account) {
        return ChecksummedFrame.open(
                octets,
                LoginsProto.LoginHistory.parser(),
                message -> message.getLoginsList().stream().map(PastLoginsCodec::decode).toList(),
                place(account));
    }

    private static long[] place(AccountId account) {
        return new long[] {
            account.value().getMostSignificantBits(), account.value().getLeastSignificantBits()
        };
    }
}
