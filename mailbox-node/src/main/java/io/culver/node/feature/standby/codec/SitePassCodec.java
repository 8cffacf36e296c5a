package io.culver.node.feature.standby.codec;

import io.culver.node.feature.standby.link.FormerPrimary;
import io.culver.node.feature.standby.link.Primary;
import io.culver.node.feature.standby.link.RecordKey;
import io.culver.node.feature.standby.link.SiteLimits;
import io.culver.node.feature.standby.link.SiteRole;
import io.culver.node.frame.api.RecordJson;
import io.culver.node.frame.api.TextForms;
import io.culver.proto.NumberCodec;
import io.culver.proto.OctetsCodec;
import io.culver.proto.mailbox.v1.ConfirmSiteRequest;
import io.culver.proto.mailbox.v1.FormerPrimaryList;
import io.culver.proto.mailbox.v1.SiteChange;
import io.culver.proto.mailbox.v1.SiteChanges;
import io.culver.proto.mailbox.v1.SiteKey;
import io.culver.proto.mailbox.v1.SiteKeys;
import io.culver.proto.mailbox.v1.SiteState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Converts the messages of passes and comparisons. */
public final class SitePassCodec {
    private SitePassCodec() {}

    public static <E extends Enum<E>> E constant(Class<E> type, String text) {
        return type.cast(TextForms.parse(type, text));
    }

    public static SiteState encode(Primary.State it) {
        return SiteState.newBuilder()
                .setRole(TextForms.format(it.role()))
                .setTerm(it.term())
                .setDemotion(it.demotion().orElse(""))
                .setTime(it.time().toEpochMilli())
                .setRelease(it.release())
                .setIsEncrypted(it.isEncrypted())
                .setKeyProbe(OctetsCodec.encode(it.keyProbe()))
                .setGap((int) it.gap())
                .setSuspends(it.suspends())
                .setMark(it.mark())
                .build();
    }

    public static FormerPrimaryList encode(Optional<String> standby, List<FormerPrimary> sites) {
        return FormerPrimaryList.newBuilder()
                .setStandby(standby.orElse(""))
                .addAllSites(sites.stream().map(RecordJson::write).toList())
                .build();
    }

    public static List<FormerPrimary> decode(FormerPrimaryList message) {
        return message.getSitesList().stream()
                .limit(SiteLimits.FORMER_PRIMARIES)
                .map(it -> RecordJson.readResult(FormerPrimary.class, it))
                .toList();
    }

    public static SiteKey encode(RecordKey key) {
        return SiteKey.newBuilder()
                .setKind(TextForms.format(key.kind()))
                .setSection(key.section())
                .setName(key.name())
                .build();
    }

    public static SiteKeys encode(List<Primary.Summary> all) {
        var message = SiteKeys.newBuilder();
        all.forEach(it ->
                message.addKeys(
                        encode(it.key()).toBuilder()
                                .setDigest(OctetsCodec.encode(it.digest()))
                                .setLive(it.isLive())));
        return message.build();
    }

    private static SiteChange encode(Primary.Pending it) {
        return SiteChange.newBuilder()
                .setKey(encode(it.key()))
                .setOfLog(it.isOfLog())
                .setTicket(it.ticket())
                .setReached(it.reached().value())
                .build();
    }

    public static SiteChanges encode(Primary.Changes it) {
        return SiteChanges.newBuilder()
                .setState(encode(it.state()))
                .addAllPasses(it.passes())
                .addAllChanges(it.pending().stream().map(SitePassCodec::encode).toList())
                .setWhole(it.isWhole())
                .build();
    }

    public static ConfirmSiteRequest encode(Primary.Confirmation pass) {
        var message =
                ConfirmSiteRequest.newBuilder()
                        .putAllSeen(pass.seen())
                        .setPass(pass.pass())
                        .addAllChanges(pass.stored().stream().map(SitePassCodec::encode).toList())
                        .setLeftOut(pass.leftOut())
                        // A primary of 0.7 would refuse new holds without it.
                        .setObeysHolds(true)
                        .setIsEncrypted(pass.isEncrypted())
                        .setMark(pass.mark());
        pass.lag().ifPresent(it -> message.setLag(it.toMillis()));
        return message.build();
    }

    public static Primary.State decode(SiteState it) {
        return new Primary.State(
                constant(SiteRole.class, it.getRole()),
                it.getTerm(),
                Optional.of(it.getDemotion()).filter(text -> !text.isEmpty()),
                Instant.ofEpochMilli(it.getTime()),
                it.getRelease(),
                OctetsCodec.decode(it.getKeyProbe()),
                it.getSuspends(),
                it.getIsEncrypted(),
                it.getMark(),
                Integer.toUnsignedLong(it.getGap()));
    }

    public static RecordKey decode(SiteKey it) {
        var key =
                new RecordKey(
                        constant(RecordKey.Kind.class, it.getKind()),
                        it.getSection(),
                        it.getName());
        return key.isAccount() ? RecordKey.of(key.id()) : key;
    }

    public static List<Primary.Summary> decode(SiteKeys message) {
        return message.getKeysList().stream()
                .map(it ->
                        new Primary.Summary(
                                decode(it), OctetsCodec.decode(it.getDigest()), it.getLive()))
                .toList();
    }

    private static Primary.Pending decode(SiteChange it) {
        return new Primary.Pending(
                decode(it.getKey()),
                it.getOfLog(),
                it.getTicket(),
                NumberCodec.modSeq(it.getReached()));
    }

    public static Primary.Changes decode(SiteChanges it) {
        return new Primary.Changes(
                decode(it.getState()),
                it.getPassesList(),
                it.getChangesList().stream().map(SitePassCodec::decode).toList(),
                it.getWhole());
    }

    public static Primary.Confirmation decode(ConfirmSiteRequest it) {
        return new Primary.Confirmation(
                it.getSeenMap(),
                it.getPass(),
                it.getChangesList().stream().map(SitePassCodec::decode).toList(),
                it.hasLag() ? Optional.of(Duration.ofMillis(it.getLag())) : Optional.empty(),
                it.getLeftOut(),
                it.getIsEncrypted(),
                it.getMark());
    }
}
