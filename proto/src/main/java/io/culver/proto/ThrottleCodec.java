package io.culver.proto;

import com.google.protobuf.ByteString;
import io.culver.model.LoginName;
import io.culver.model.Secret;
import io.culver.model.login.DelayedLogins;
import io.culver.model.login.LoginAttempt;
import io.culver.model.login.LoginDelay;
import io.culver.model.login.ThrottleLimits;
import io.culver.proto.mailbox.v1.Guess;
import io.culver.proto.mailbox.v1.GuessLimits;
import io.culver.proto.mailbox.v1.HeldLogins;
import io.culver.proto.mailbox.v1.Verdict;
import java.time.Duration;

/** Login attempts, and their delays. */
public final class ThrottleCodec {
    /** The limit for the text of an address or a network. */
    private static final int ADDRESS = 45;

    private ThrottleCodec() {}

    public static Guess encode(LoginAttempt attempt) {
        return Guess.newBuilder()
                .setUser(attempt.user())
                .setAddress(attempt.address())
                .setNetwork(attempt.network())
                .setPassword(ByteString.copyFrom(attempt.password().reveal()))
                .build();
    }

    public static LoginAttempt decode(Guess message, GuessLimits limits) {
        return new LoginAttempt(
                name(message.getUser()),
                address(message.getAddress()),
                address(message.getNetwork()),
                Secret.of(message.getPassword().toByteArray()),
                decode(limits));
    }

    /** Returns a login name or an address. Refuses longer texts, as nodes keep them in memory. */
    public static String name(String text) {
        return atMost(LoginName.MAX_LENGTH, text);
    }

    public static String address(String text) {
        return atMost(ADDRESS, text);
    }

    private static String atMost(int length, String text) {
        if (text.length() > length) {
            throw Malformed.refusal("The name is too long");
        }
        return text;
    }

    public static GuessLimits encode(ThrottleLimits limits) {
        return GuessLimits.newBuilder()
                .setFirstDelayMilliseconds((int) limits.firstDelay().toMillis())
                .setMaxDelayMilliseconds((int) limits.maxDelay().toMillis())
                .setPerUser(limits.perUser())
                .setPerAddress(limits.perAddress())
                .setOtherUsers(limits.otherUsers())
                .setTrusted(limits.isTrusted())
                .build();
    }

    public static ThrottleLimits decode(GuessLimits message) {
        return Malformed.unless(
                () ->
                        new ThrottleLimits(
                                Duration.ofMillis(message.getFirstDelayMilliseconds()),
                                Duration.ofMillis(message.getMaxDelayMilliseconds()),
                                message.getPerUser(),
                                message.getPerAddress(),
                                message.getOtherUsers(),
                                message.getTrusted()),
                "The limits are out of range");
    }

    public static Verdict encode(LoginDelay delay) {
        return Verdict.newBuilder()
                .setRejected(delay.isRejected())
                .setDelayMilliseconds((int) delay.time().toMillis())
                .setFamiliar(delay.skipsAddress())
                .build();
    }

    public static LoginDelay decode(Verdict message) {
        return new LoginDelay(
                message.getRejected(),
                Duration.ofMillis(message.getDelayMilliseconds()),
                message.getFamiliar());
    }

    public static HeldLogins encode(DelayedLogins delayed) {
        return HeldLogins.newBuilder()
                .setName(delayed.name())
                .setWrongPasswords(delayed.wrongPasswords())
                .addAllAddresses(delayed.addresses())
                .setAddressCount(delayed.addressCount())
                .setDelayMilliseconds((int) delayed.delay().toMillis())
                .build();
    }

    public static DelayedLogins decode(HeldLogins message) {
        return new DelayedLogins(
                message.getName(),
                message.getWrongPasswords(),
                message.getAddressesList(),
                message.getAddressCount(),
                Duration.ofMillis(message.getDelayMilliseconds()));
    }
}
