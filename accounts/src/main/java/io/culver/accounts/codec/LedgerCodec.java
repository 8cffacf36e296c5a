package io.culver.accounts.codec;

import io.culver.accounts.hosting.ledger.DomainSettings;
import io.culver.accounts.hosting.ledger.Ledger;
import io.culver.accounts.hosting.ledger.Membership;
import io.culver.accounts.hosting.ledger.Reservation;
import io.culver.accounts.hosting.ledger.Share;
import io.culver.accounts.hosting.ledger.Tally;
import io.culver.model.LoginName;
import io.culver.model.Octets;
import io.culver.model.QuotaResource;
import io.culver.proto.IdCodec;
import io.culver.proto.QuotaCodec;
import io.culver.proto.model.v1.ModelProto;
import io.culver.proto.storage.v1.DomainProto.StoredLedger;
import io.culver.proto.storage.v1.DomainProto.StoredMember;
import io.culver.storage.codec.ChecksummedFrame;
import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Encodes the ledgers of domains, and the memberships of accounts. */
public final class LedgerCodec {
    private LedgerCodec() {}

    public static Octets encode(Ledger ledger) {
        DomainSettings settings = ledger.settings();
        var message =
                StoredLedger.newBuilder()
                        .setAdded(ledger.isAdded())
                        .setCounting(ledger.isCounting())
                        .setFirstCount(ledger.firstCount())
                        .setCount(ledger.count())
                        .setDisplayName(settings.displayName())
                        .addAllQuota(QuotaCodec.encode(settings.quota()))
                        .setAccounts(ledger.tally().accounts())
                        .setStandardAccounts(ledger.tally().standard())
                        .setUnlimitedAccounts(ledger.tally().unlimited())
                        .setOwnStorage(ledger.tally().own().toString());
        settings.maxAccounts().ifPresent(message::setMaxAccounts);
        settings.maxStorage().ifPresent(message::setMaxStorage);
        ledger.reservations().forEach(it -> message.addReservations(encode(it)));
        return ChecksummedFrame.seal(message.build());
    }

    private static StoredLedger.Reservation encode(Reservation reservation) {
        var message =
                StoredLedger.Reservation.newBuilder()
                        .setId(IdCodec.encode(reservation.id()))
                        .setAccountId(IdCodec.encode(reservation.account()))
                        .addAllNames(reservation.names().stream().map(LoginName::value).toList())
                        .setSince(reservation.since().toEpochMilli());
        if (reservation.before() instanceof Share.Member it) {
            message.setBefore(encode(it));
        }
        if (reservation.after() instanceof Share.Member it) {
            message.setAfter(encode(it));
        }
        return message.build();
    }

    private static ModelProto.QuotaSetting encode(Share.Member share) {
        return QuotaCodec.encode(Map.of(QuotaResource.STORAGE, share.storage())).getFirst();
    }

    public static Octets encode(Membership membership) {
        return ChecksummedFrame.seal(
                StoredMember.newBuilder()
                        .setCount(membership.count())
                        .setLogin(membership.login().value())
                        .setStorage(encode(membership.share()))
                        .build());
    }

    /** Can fail with {@code CORRUPTION}. */
    public static Ledger ledger(Octets octets) {
        return ChecksummedFrame.open(octets, StoredLedger.parser(), LedgerCodec::ledger);
    }

    private static Ledger ledger(StoredLedger message) {
        return new Ledger(
                message.getAdded(),
                message.getCounting(),
                message.getFirstCount(),
                message.getCount(),
                new DomainSettings(
                        message.getDisplayName(),
                        QuotaCodec.decode(message.getQuotaList()),
                        Optional.of(message.getMaxAccounts()).filter(_ -> message.hasMaxAccounts()),
                        Optional.of(message.getMaxStorage()).filter(_ -> message.hasMaxStorage())),
                new Tally(
                        message.getAccounts(),
                        message.getStandardAccounts(),
                        message.getUnlimitedAccounts(),
                        new BigInteger(message.getOwnStorage())),
                message.getReservationsList().stream().map(LedgerCodec::reservation).toList());
    }

    private static Reservation reservation(StoredLedger.Reservation message) {
        return new Reservation(
                IdCodec.uuid(message.getId()),
                IdCodec.accountId(message.getAccountId()),
                message.getNamesList().stream().map(LoginName::new).toList(),
                message.hasBefore() ? share(message.getBefore()) : new Share.None(),
                message.hasAfter() ? share(message.getAfter()) : new Share.None(),
                Instant.ofEpochMilli(message.getSince()));
    }

    private static Share.Member share(ModelProto.QuotaSetting message) {
        return Share.of(QuotaCodec.decode(List.of(message)));
    }

    /** Can fail with {@code CORRUPTION}. */
    public static Membership membership(Octets octets) {
        return ChecksummedFrame.open(
                octets,
                StoredMember.parser(),
                it ->
                        new Membership(
                                it.getCount(),
                                new LoginName(it.getLogin()),
                                share(it.getStorage())));
    }
}
