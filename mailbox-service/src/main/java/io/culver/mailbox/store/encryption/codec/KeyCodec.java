package io.culver.mailbox.store.encryption.codec;

import io.culver.mailbox.store.DataKey;
import io.culver.mailbox.store.KeyChain;
import io.culver.model.AccountId;
import io.culver.model.Octets;
import io.culver.proto.OctetsCodec;
import io.culver.proto.storage.v1.KeysProto;
import io.culver.storage.codec.ChecksummedFrame;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Encodes the {@link KeyChain} and {@link DataKey}s. Decoding can fail with {@code CORRUPTION}. */
public final class KeyCodec {
    private KeyCodec() {}

    public static Octets encode(KeyChain chain) {
        var message =
                KeysProto.KeyChain.newBuilder()
                        .addAllKeys(chain.keys())
                        .setSuperseded(chain.superseded())
                        .addAllRetired(chain.retired());
        chain.rotated().ifPresent(it -> message.setRotated(it.toEpochMilli()));
        return ChecksummedFrame.seal(message.build());
    }

    public static KeyChain decodeChain(Octets stored) {
        return ChecksummedFrame.open(stored, KeysProto.KeyChain.parser(), KeyCodec::chain);
    }

    private static KeyChain chain(KeysProto.KeyChain message) {
        return new KeyChain(
                message.getKeysList(),
                message.getSuperseded(),
                time(message.hasRotated(), message.getRotated()),
                message.getRetiredList());
    }

    public static Octets encode(DataKey key) {
        var message =
                KeysProto.DataKey.newBuilder()
                        .setUsedFrom(key.usedFrom().toEpochMilli())
                        .setHasPlainData(key.hasPlainData())
                        .setReplacesLost(key.replacesLost());
        new TreeMap<>(key.forms())
                .forEach((master, form) -> message.putForms(master, OctetsCodec.encode(form)));
        key.unusedSince().ifPresent(it -> message.setUnusedSince(it.toEpochMilli()));
        return ChecksummedFrame.seal(message.build(), place(key.account()));
    }

    public static DataKey decodeKey(AccountId account, Octets stored) {
        return ChecksummedFrame.open(
                stored, KeysProto.DataKey.parser(), it -> key(account, it), place(account));
    }

    private static DataKey key(AccountId account, KeysProto.DataKey message) {
        Map<String, Octets> forms = new HashMap<>();
        message.getFormsMap()
                .forEach((master, form) -> forms.put(master, OctetsCodec.decode(form)));
        return new DataKey(
                account,
                forms,
                Instant.ofEpochMilli(message.getUsedFrom()),
                message.getHasPlainData(),
                time(message.hasUnusedSince(), message.getUnusedSince()),
                message.getReplacesLost());
    }

    private static Optional<Instant> time(boolean isPresent, long millis) {
        return isPresent ? Optional.of(Instant.ofEpochMilli(millis)) : Optional.empty();
    }

    private static long[] place(AccountId account) {
        return new long[] {
            account.value().getMostSignificantBits(), account.value().getLeastSignificantBits()
        };
    }
}
