package io.culver.accounts.codec;

import io.culver.accounts.access.ExtraCredential;
import io.culver.accounts.access.ExtraCredential.ActsForOthers;
import io.culver.accounts.access.ExtraCredential.App;
import io.culver.accounts.access.ExtraCredential.ScramKeys;
import io.culver.accounts.access.ExtraCredential.SecondFactor;
import io.culver.model.AccountId;
import io.culver.model.Octets;
import io.culver.proto.AppPasswordCodec;
import io.culver.proto.OctetsCodec;
import io.culver.proto.storage.v1.CredentialProto;
import io.culver.storage.codec.ChecksummedFrame;
import java.util.Optional;

/** Encodes the credentials that accounts have besides their passwords. */
public final class CredentialCodec {
    private CredentialCodec() {}

    public static Octets encode(ExtraCredential credential, AccountId account) {
        var message = CredentialProto.Credential.newBuilder();
        switch (credential) {
            case App app -> {
                var stored =
                        CredentialProto.StoredAppPassword.newBuilder()
                                .setDescription(AppPasswordCodec.encode(app.description()))
                                .setSha256(OctetsCodec.encode(app.sha256()));
                if (app.description().terms().access().isKnownToEarlierNodes()) {
                    message.setAppPassword(stored);
                } else {
                    message.setRestrictedAppPassword(stored);
                }
            }
            case SecondFactor factor ->
                    message.setSecondFactor(
                            CredentialProto.SecondFactor.newBuilder()
                                    .setTotpSeed(OctetsCodec.encode(factor.seed()))
                                    .setLastStep(factor.lastStep())
                                    .addAllRecoveryCodes(
                                            factor.recoveryCodes().stream()
                                                    .map(OctetsCodec::encode)
                                                    .toList()));
            case ScramKeys scram ->
                    message.setScramKeys(
                            CredentialProto.ScramKeys.newBuilder()
                                    .setSalt(OctetsCodec.encode(scram.salt()))
                                    .setIterations(scram.iterations())
                                    .setStoredKey(OctetsCodec.encode(scram.storedKey()))
                                    .setServerKey(OctetsCodec.encode(scram.serverKey()))
                                    .setPasswordHash(OctetsCodec.encode(scram.passwordHash())));
            case ActsForOthers _ ->
                    message.setActsForOthers(CredentialProto.ActsForOthers.getDefaultInstance());
        }
        return ChecksummedFrame.seal(message.build(), place(account));
    }

    /**
     * Decodes a credential of this account; empty if it is of a kind that only later versions know.
     * Can fail with {@code CORRUPTION}.
     */
    public static Optional<ExtraCredential> decode(Octets octets, AccountId account) {
        return ChecksummedFrame.open(
                octets,
                CredentialProto.Credential.parser(),
                CredentialCodec::decode,
                place(account));
    }

    private static Optional<ExtraCredential> decode(CredentialProto.Credential message) {
        return switch (message.getKindCase()) {
            case APP_PASSWORD -> Optional.of(decode(message.getAppPassword()));
            case RESTRICTED_APP_PASSWORD -> Optional.of(decode(message.getRestrictedAppPassword()));
            case SECOND_FACTOR -> {
                CredentialProto.SecondFactor factor = message.getSecondFactor();
                yield Optional.of(
                        new SecondFactor(
                                OctetsCodec.decode(factor.getTotpSeed()),
                                factor.getLastStep(),
                                factor.getRecoveryCodesList().stream()
                                        .map(OctetsCodec::decode)
                                        .toList()));
            }
            case SCRAM_KEYS -> {
                CredentialProto.ScramKeys scram = message.getScramKeys();
                yield Optional.of(
                        new ScramKeys(
                                OctetsCodec.decode(scram.getSalt()),
                                scram.getIterations(),
                                OctetsCodec.decode(scram.getStoredKey()),
                                OctetsCodec.decode(scram.getServerKey()),
                                OctetsCodec.decode(scram.getPasswordHash())));
            }
            case ACTS_FOR_OTHERS -> Optional.of(new ActsForOthers());
            case KIND_NOT_SET -> Optional.empty();
        };
    }

    private static App decode(CredentialProto.StoredAppPassword app) {
        return new App(
                AppPasswordCodec.decode(app.getDescription()), OctetsCodec.decode(app.getSha256()));
    }

    private static long[] place(AccountId account) {
        return new long[] {
            account.value().getMostSignificantBits(), account.value().getLeastSignificantBits()
        };
    }
}
