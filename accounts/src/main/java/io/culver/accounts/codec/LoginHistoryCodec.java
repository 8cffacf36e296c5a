package io.culver.accounts.codec;

import com.google.protobuf.ByteString;
import io.culver.model.AccountId;
import io.culver.model.Octets;
import io.culver.model.login.LoginAlarm;
import io.culver.model.login.PastAlarms;
import io.culver.model.login.PastLogins;
import io.culver.proto.PastLoginsCodec;
import io.culver.proto.storage.v1.LoginsProto;
import io.culver.storage.codec.ChecksummedFrame;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Encodes the login history of an account. */
public final class LoginHistoryCodec {
    private LoginHistoryCodec() {}

    public static Octets encode(List<PastLogins> logins, PastAlarms alarms, AccountId account) {
        var message = LoginsProto.LoginHistory.newBuilder().setLastAlarm(alarms.last());
        alarms.kept().forEach(it -> message.addAlarms(encode(it)));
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

    /** Decodes the alarms in the history of this account. Can fail with {@code CORRUPTION}. */
    public static PastAlarms alarms(Octets octets, AccountId account) {
        return ChecksummedFrame.open(
                octets,
                LoginsProto.LoginHistory.parser(),
                message ->
                        new PastAlarms(
                                message.getAlarmsList().stream()
                                        .map(LoginHistoryCodec::decode)
                                        .toList(),
                                message.getLastAlarm()),
                place(account));
    }

    private static LoginsProto.LoginAlarm encode(LoginAlarm alarm) {
        return LoginsProto.LoginAlarm.newBuilder()
                .setNumber(alarm.number())
                .setTime(alarm.time().toEpochMilli())
                .setIsNewCountry(alarm.kind() == LoginAlarm.Kind.NEW_COUNTRY)
                .setAddress(ByteString.copyFrom(alarm.address().getAddress()))
                .setCountry(alarm.country().orElse(""))
                .setGuesses(alarm.guesses())
                .setFailedUsers(alarm.failedUsers().orElse(0))
                .build();
    }

    private static LoginAlarm decode(LoginsProto.LoginAlarm alarm) {
        try {
            return new LoginAlarm(
                    alarm.getNumber(),
                    Instant.ofEpochMilli(alarm.getTime()),
                    alarm.getIsNewCountry()
                            ? LoginAlarm.Kind.NEW_COUNTRY
                            : LoginAlarm.Kind.LOGIN_AFTER_GUESSES,
                    InetAddress.getByAddress(alarm.getAddress().toByteArray()),
                    Optional.of(alarm.getCountry()).filter(it -> !it.isEmpty()),
                    alarm.getGuesses(),
                    Optional.of(alarm.getFailedUsers()).filter(it -> it > 0));
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException("not an address", e);
        }
    }

    private static long[] place(AccountId account) {
        return new long[] {
            account.value().getMostSignificantBits(), account.value().getLeastSignificantBits()
        };
    }
}
