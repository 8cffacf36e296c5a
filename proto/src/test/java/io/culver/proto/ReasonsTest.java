package io.culver.proto;

import static io.culver.model.MailError.AUTHENTICATION_FAILED;
import static io.culver.model.MailError.CANNOT;
import static io.culver.model.MailError.CORRUPTION;
import static io.culver.model.MailError.OUTCOME_UNKNOWN;
import static io.culver.model.MailError.UNAVAILABLE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.culver.model.Cause;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Neighbour;
import io.culver.model.Reason;
import io.culver.model.SignOnRefusal;
import io.culver.proto.chunk.ChunkCodec;
import io.grpc.Metadata;
import io.grpc.Status;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reasons travel between processes as values, and to and from nodes of 0.7 as sentences. */
class ReasonsTest {
    static List<Arguments> causes() {
        return List.of(
                arguments(Cause.DISK_FULL.refusal(), UNAVAILABLE, "The store's disk is full"),
                arguments(
                        Cause.MISSING_KEY.because("the data key"),
                        UNAVAILABLE,
                        "A key for stored mail is missing: the data key"),
                arguments(
                        Cause.NEWER_FORMAT.refusal(),
                        CORRUPTION,
                        "Stored data were written by a newer version: upgrade this node"),
                arguments(
                        Cause.FROZEN_LOG.refusal(),
                        CORRUPTION,
                        "The account is damaged and accepts no changes"),
                arguments(Cause.ACCOUNT_OPEN.refusal(), CANNOT, "The account is open"),
                arguments(
                        Cause.TOO_MANY_LOGINS.refusal(),
                        UNAVAILABLE,
                        "Too many logins at the moment; retry in 30 seconds"),
                arguments(
                        Cause.SUSPENDED_DOMAIN.refusal(),
                        AUTHENTICATION_FAILED,
                        "Account disabled: its domain is suspended"),
                arguments(Neighbour.STORE.failure(), UNAVAILABLE, "The store does not answer"),
                arguments(Neighbour.BUCKET.failure(), UNAVAILABLE, "Old mail cannot be read now"),
                arguments(
                        Neighbour.LDAP.failure(), UNAVAILABLE, "The LDAP directory is unavailable"),
                arguments(
                        MailException.outcomeUnknown(),
                        OUTCOME_UNKNOWN,
                        "The change may or may not have been made"),
                arguments(
                        Neighbour.STORE.failure().afterWrite(),
                        OUTCOME_UNKNOWN,
                        "The store does not answer; the change may or may not have been made"),
                arguments(
                        new Reason.Late(Instant.ofEpochMilli(1500)).refusal(),
                        UNAVAILABLE,
                        "the request arrived after its time limit, at 1970-01-01T00:00:01.500Z"),
                arguments(
                        new Reason.LockedOut(90).refusal(Optional.empty()),
                        AUTHENTICATION_FAILED,
                        "The provider has not authenticated the user since the lock-out: needs max_age=90, and auth_time is missing"),
                arguments(
                        new Reason.Unapproved(7).refusal("acme"),
                        CANNOT,
                        "request 7 waits for a second officer: after their 'hold approve acme 7', repeat this command"));
    }

    static List<Arguments> signOns() {
        return List.of(
                arguments(
                        SignOnRefusal.UNREACHABLE.refusal(),
                        UNAVAILABLE,
                        "The identity provider is unavailable"),
                arguments(
                        SignOnRefusal.UNTRUSTED.refusal(),
                        UNAVAILABLE,
                        "The identity provider's certificate is not trusted"),
                arguments(
                        SignOnRefusal.PROVIDER_ERROR.refusal(),
                        UNAVAILABLE,
                        "The identity provider responds with an error"),
                arguments(
                        SignOnRefusal.CLIENT_REJECTED.refusal(),
                        UNAVAILABLE,
                        "The identity provider rejects the console's client"),
                failed(SignOnRefusal.DENIED, "The provider has denied the login"),
                failed(SignOnRefusal.NOT_BEGUN, "The login was not begun in this browser"),
                failed(
                        SignOnRefusal.CODE_USED,
                        "The code was used, has expired, or is of another login"),
                failed(SignOnRefusal.INVALID_TOKEN, "The ID token is not valid"),
                failed(SignOnRefusal.OTHER_USER, "The provider returns the claims of another user"),
                failed(
                        SignOnRefusal.NOT_FRESH,
                        "The provider has not authenticated the user again"),
                failed(
                        SignOnRefusal.LOCKED_OUT,
                        "The provider has not authenticated the user since the lock-out"),
                failed(SignOnRefusal.WEAK, "The token has none of the required values of"),
                failed(SignOnRefusal.NO_NAME, "The token has no claim"),
                failed(SignOnRefusal.INVALID_NAME, "The claim"),
                failed(
                        SignOnRefusal.UNVERIFIED,
                        "The provider has not verified the address in the token"),
                failed(SignOnRefusal.NO_ACCOUNT, "The user has no account"),
                failed(
                        SignOnRefusal.EARLIER_USER,
                        "The account belongs to an earlier user of the provider"),
                failed(SignOnRefusal.NOT_ADDED, "The user's account cannot be added"),
                failed(SignOnRefusal.DISABLED, "Account disabled"));
    }

    private static Arguments failed(SignOnRefusal cause, String sentence) {
        return arguments(cause.refusal(), AUTHENTICATION_FAILED, sentence);
    }

    private static MailException sent(MailException refusal) {
        return GrpcErrors.refusal(GrpcErrors.toStatus(refusal)).orElseThrow();
    }

    private static MailException received(MailError error, String text, Optional<String> reason) {
        var trailers = new Metadata();
        trailers.put(key("culver-error"), error.name());
        reason.ifPresent(it -> trailers.put(key("culver-reason"), it));
        return GrpcErrors.refusal(Status.UNKNOWN.withDescription(text).asRuntimeException(trailers))
                .orElseThrow();
    }

    private static Metadata.Key<String> key(String name) {
        return Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER);
    }

    @ParameterizedTest
    @MethodSource({"causes", "signOns"})
    void sentencesAreThoseOf07(MailException refusal, MailError error, String sentence) {
        assertEquals(error, refusal.error());
        assertEquals(sentence, refusal.getMessage());
        assertEquals(refusal.reason(), received(error, sentence, Optional.empty()).reason());
    }

    @ParameterizedTest
    @MethodSource({"causes", "signOns"})
    void reasonsSurviveOtherWords(MailException refusal) {
        assertEquals(refusal.reason(), sent(refusal.withText("other words")).reason());
    }

    @Test
    void sentencesMeanNothingBesideAReason() {
        assertFalse(sent(new MailException(UNAVAILABLE, Cause.DISK_FULL.text())).isDiskFull());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "cause", "cause:LATER", "later:DISK_FULL", "late:x", "unapproved:x"})
    void unknownReasonsAreNone(String reason) {
        assertEquals(
                Reason.NONE,
                received(UNAVAILABLE, Cause.DISK_FULL.text(), Optional.of(reason)).reason());
    }

    @Test
    void aFailureAfterAWriteKeepsItsCauseAndIsExplainedOnce() {
        MailException failure = Cause.DISK_FULL.refusal().afterWrite();
        MailException again = sent(failure).afterWrite();
        assertEquals(failure.getMessage(), again.getMessage());
        assertTrue(again.has(Cause.DISK_FULL));
        assertFalse(again.isDiskFull(), "the request may have been carried out");
    }

    @Test
    void aChunkOfAnUnknownFormatIsNoDamage() {
        byte[] chunk = new byte[32];
        Arrays.fill(chunk, Byte.MAX_VALUE);
        assertTrue(
                assertThrows(MailException.class, () -> ChunkCodec.length(chunk))
                        .has(Cause.NEWER_FORMAT));
    }
}
