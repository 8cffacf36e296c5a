package io.culver.accounts.codec;

import io.culver.model.LoginName;
import io.culver.model.Octets;
import io.culver.model.login.PastNames;
import io.culver.proto.storage.v1.LoginsProto;
import io.culver.storage.codec.ChecksummedFrame;
import java.time.Instant;
import java.util.Optional;

/** Encodes the login names that an account has had. */
public final class PastNamesCodec {
    private PastNamesCodec() {}

    public static Octets encode(PastNames names) {
        var message = LoginsProto.PastNames.newBuilder();
        names.periods().forEach(it -> message.addPeriods(encode(it)));
        names.intended().ifPresent(it -> message.setIntended(encode(it)));
        return ChecksummedFrame.seal(message.build());
    }

    private static LoginsProto.PastNames.Period encode(PastNames.Period period) {
        return LoginsProto.PastNames.Period.newBuilder()
                .setLogin(period.login().value())
                .setSince(period.since().toEpochMilli())
                .build();
    }

    /** Can fail with {@code CORRUPTION}. */
    public static PastNames decode(Octets octets) {
        return ChecksummedFrame.open(
                octets,
                LoginsProto.PastNames.parser(),
                it ->
                        new PastNames(
                                it.getPeriodsList().stream().map(PastNamesCodec::decode).toList(),
                                it.hasIntended()
                                        ? Optional.of(decode(it.getIntended()))
                                        : Optional.empty()));
    }

    private static PastNames.Period decode(LoginsProto.PastNames.Period period) {
        return new PastNames.Period(
                new LoginName(period.getLogin()), Instant.ofEpochMilli(period.getSince()));
    }
}
