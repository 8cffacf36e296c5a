package io.culver.accounts.codec;

import io.culver.accounts.store.Intent;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.Octets;
import io.culver.proto.storage.v1.IntentProto;
import io.culver.storage.codec.ChecksummedFrame;
import java.time.Instant;
import java.util.UUID;

/** Encodes the intent of an account. */
public final class IntentCodec {
    private IntentCodec() {}

    public static Octets encode(Intent intent) {
        return ChecksummedFrame.seal(
                IntentProto.Intent.newBuilder()
                        .setKind(intent.kind().name())
                        .addAllNames(intent.names().stream().map(LoginName::value).toList())
                        .setSince(intent.since().toEpochMilli())
                        .setAttempt(intent.attempt().toString())
                        .setFreeFrom(intent.freeFrom().toEpochMilli())
                        .addAllEmailBlocks(intent.emailBlocks())
                        .setRemovedFrom(intent.removedFrom())
                        .build());
    }

    /** Can fail with {@code CORRUPTION}. */
    public static Intent decode(AccountId account, Octets octets) {
        return ChecksummedFrame.open(
                octets, IntentProto.Intent.parser(), it -> decode(account, it));
    }

    private static Intent decode(AccountId account, IntentProto.Intent it) {
        return new Intent(
                account,
                Intent.Kind.valueOf(it.getKind()),
                it.getNamesList().stream().map(LoginName::new).toList(),
                Instant.ofEpochMilli(it.getSince()),
                UUID.fromString(it.getAttempt()),
                Instant.ofEpochMilli(it.getFreeFrom()),
                it.getEmailBlocksList(),
                it.getRemovedFrom());
    }
}
