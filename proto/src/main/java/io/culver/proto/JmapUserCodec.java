package io.culver.proto;

import io.culver.model.email.MailEnvelope;
import io.culver.model.email.PushSubscription;
import io.culver.model.email.VacationResponse;
import io.culver.proto.mailbox.v1.PushTerms;
import io.culver.proto.mailbox.v1.SubmissionEnvelope;
import io.culver.proto.mailbox.v1.VacationNote;
import java.time.Instant;
import java.util.List;

/** The messages of the service JmapUsers. */
public final class JmapUserCodec {
    private JmapUserCodec() {}

    public static SubmissionEnvelope encode(MailEnvelope it) {
        return SubmissionEnvelope.newBuilder()
                .setSender(it.sender())
                .addAllRecipients(it.recipients())
                .build();
    }

    public static MailEnvelope decode(SubmissionEnvelope it) {
        return new MailEnvelope(it.getSender(), List.copyOf(it.getRecipientsList()));
    }

    public static VacationNote encode(VacationResponse it) {
        var note =
                VacationNote.newBuilder()
                        .setIsOn(it.isOn())
                        .setSubject(it.subject())
                        .setText(it.text())
                        .setHtml(it.html());
        it.from().map(Instant::getEpochSecond).ifPresent(note::setFromSecond);
        it.until().map(Instant::getEpochSecond).ifPresent(note::setUntilSecond);
        return note.build();
    }

    public static VacationResponse decode(VacationNote it) {
        return new VacationResponse(
                it.getIsOn(),
                it.getSubject(),
                it.getText(),
                it.getHtml(),
                EmailChangeCodec.given(
                        it.hasFromSecond(), Instant.ofEpochSecond(it.getFromSecond())),
                EmailChangeCodec.given(
                        it.hasUntilSecond(), Instant.ofEpochSecond(it.getUntilSecond())));
    }

    public static PushTerms encode(PushSubscription it) {
        return PushTerms.newBuilder()
                .setId(it.id())
                .setDevice(it.device())
                .setCode(it.code())
                .setExpiresSecond(it.expires().getEpochSecond())
                .addAllTypes(it.types())
                .build();
    }

    public static PushSubscription decode(PushTerms it) {
        return new PushSubscription(
                it.getId(),
                it.getDevice(),
                it.getCode(),
                Instant.ofEpochSecond(it.getExpiresSecond()),
                List.copyOf(it.getTypesList()));
    }
}
