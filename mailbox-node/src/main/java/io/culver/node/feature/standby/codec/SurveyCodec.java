package io.culver.node.feature.standby.codec;

import io.culver.model.GroupName;
import io.culver.node.feature.standby.link.Survey;
import io.culver.proto.OctetsCodec;
import io.culver.proto.mailbox.v1.SiteFound;
import io.culver.proto.mailbox.v1.SiteSurvey;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Converts a {@link Survey}. */
public final class SurveyCodec {
    private SurveyCodec() {}

    public static SiteSurvey encode(Survey survey) {
        return SiteSurvey.newBuilder()
                .setHeard(survey.heard().toEpochMilli())
                .addAllFound(survey.found().stream().map(SurveyCodec::encode).toList())
                .build();
    }

    private static SiteFound encode(Survey.Found found) {
        var message = SiteFound.newBuilder().setKey(SitePassCodec.encode(found.key()));
        found.account().ifPresent(it -> message.setAccount(SiteAccountCodec.encode(it)));
        if (found.record().isPresent()) {
            message.getAccountBuilder().getRecordBuilder().clearUidls(); // they can have megabytes
        }
        found.groups().orElse(Set.of()).forEach(it -> message.addGroups(it.value()));
        found.row().ifPresent(it -> message.setRow(OctetsCodec.encode(it)));
        found.damage().ifPresent(message::setDamage);
        return message.build();
    }

    public static Survey decode(SiteSurvey message) {
        return new Survey(
                message.getFoundList().stream().map(SurveyCodec::decode).toList(),
                Instant.ofEpochMilli(message.getHeard()));
    }

    private static Survey.Found decode(SiteFound message) {
        return new Survey.Found(
                SitePassCodec.decode(message.getKey()),
                message.hasAccount()
                        ? Optional.of(SiteAccountCodec.decode(message.getAccount()))
                        : Optional.empty(),
                Optional.of(
                        message.getGroupsList().stream()
                                .map(GroupName::new)
                                .collect(Collectors.toSet())),
                message.hasRow()
                        ? Optional.of(OctetsCodec.decode(message.getRow()))
                        : Optional.empty(),
                message.hasDamage() ? Optional.of(message.getDamage()) : Optional.empty());
    }
}
