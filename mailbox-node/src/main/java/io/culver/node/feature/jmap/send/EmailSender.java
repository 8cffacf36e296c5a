package io.culver.node.feature.jmap.send;

import io.culver.mailbox.contents.ReadContents;
import io.culver.mailbox.email.EmailViews;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.owner.CallOrigin;
import io.culver.mailbox.sharing.Guests;
import io.culver.model.AccountId;
import io.culver.model.Actor;
import io.culver.model.ContentRange;
import io.culver.model.DataSize;
import io.culver.model.EmailId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Origin;
import io.culver.model.RawText;
import io.culver.model.Span;
import io.culver.model.email.MailEnvelope;
import io.culver.model.email.ObjectIds;
import io.culver.model.email.Piecewise;
import io.culver.model.email.SetError;
import io.culver.model.email.SubmissionRelay;
import io.culver.model.login.Identity;
import io.culver.node.admin.sender.SendingRights;
import io.culver.node.admin.sieve.SentCounts;
import io.culver.proto.log.AuditLine;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.ByteArrayInputStream;
import java.io.SequenceInputStream;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Checks an email, and passes it to the relay. RFC 8621 §7.5 */
public record EmailSender(
        Optional<SubmissionRelay> relay,
        SendingRights rights,
        SentCounts counts,
        AccountOwners owners,
        Guests guests,
        ReadContents contents,
        Clock clock,
        MeterRegistry meters) {
    /** What each MTA accepts. RFC 5321 §4.5.3.1.8 */
    private static final int RECIPIENTS = 100;

    private static final String ATOM = "[^\\p{Cc}\\p{Z}()<>\\[\\]:;@\\\\,.\"]++";

    /** {@code Mailbox}, without address literals. RFC 5321 §4.1.2, RFC 6531 §3.3 */
    private static final Pattern MAILBOX =
            Pattern.compile(
                    "(?=.{3,254}\\z)(?:"
                            + ATOM
                            + "(?:\\."
                            + ATOM
                            + ")*+|\"(?:[^\\p{Cc}\"\\\\<>]|\\\\[\"\\\\])++\")@"
                            + ATOM
                            + "(?:\\."
                            + ATOM
                            + ")*+");

    /**
     * Sends an email of an account, and returns the envelope. Fails as {@link
     * SubmissionRelay#submit}.
     */
    public MailEnvelope submit(
            Identity login,
            AccountId account,
            EmailId email,
            String identity,
            Optional<MailEnvelope> given) {
        var line =
                new AuditLine(
                                CallOrigin.current() instanceof Origin.Login it
                                        ? it.client()
                                                .address()
                                                .map(address -> new InetSocketAddress(address, 0))
                                                .orElse(null)
                                        : null)
                        .with("user.name", login.user().value())
                        .with("credential", login.credential())
                        .with("email.local_id", ObjectIds.of(email));
        String outcome = "failed";
        try {
            MailEnvelope sent = send(login, account, email, identity, given);
            outcome = "sent";
            line.event("email", "send", true)
                    .with("email.sender.address", sent.sender())
                    .with("recipients", String.valueOf(sent.recipients().size()))
                    .log("Mail sent");
            return sent;
        } catch (SetError refusal) {
            outcome = "refused";
            line.event("email", "send", false).reason(refusal.type()).log("Sending refused");
            throw refusal;
        } catch (MailException failure) {
            line.event("email", "send", false)
                    .reason(String.valueOf(failure.getMessage()))
                    .log("Sending failed");
            throw failure;
        } finally {
            meters.counter("culver_submissions_total", "outcome", outcome).increment();
        }
    }

    private MailEnvelope send(
            Identity login,
            AccountId account,
            EmailId email,
            String identity,
            Optional<MailEnvelope> given) {
        if (relay.isEmpty() || !rights.maySend(login)) {
            throw new SetError(
                    "forbiddenToSend",
                    relay.isEmpty()
                            ? "This server has no relay to send mail"
                            : "This password may not send");
        }
        var _ = rights.entry(login);
        Actor actor = actor(login.account(), account);
        long size =
                EmailViews.find(owners.owner(account), actor, email)
                        .orElseThrow(() -> SetError.invalid("emailId", "There is no such email"))
                        .size();
        var header =
                new OutgoingHeader(
                        read(account, email, new Span(0, Math.min(size, OutgoingHeader.OCTETS))));

        if (!header.senders().stream().allMatch(it -> rights.allows(login, it))) {
            throw new SetError("forbiddenFrom", "The user may not send under this From or Sender");
        }
        MailEnvelope envelope =
                checked(
                        given.orElseGet(() -> new MailEnvelope(identity, header.recipients())),
                        login);
        RawText fields = header.forRelay();
        var body = new Span(header.length(), size - header.length());
        Instant now = clock.instant();
        counts.add(login.account(), envelope.recipients().size(), now);
        try {
            relay.get()
                    .submit(
                            envelope,
                            new SequenceInputStream(
                                    new ByteArrayInputStream(fields.toBytes()),
                                    Piecewise.of(
                                            body,
                                            MailboxLimits.APPEND_PIECE_OCTETS,
                                            it -> read(account, email, it))),
                            new DataSize(fields.octets().length() + body.length()),
                            fields.octets().chars().anyMatch(it -> it > 0x7F));
        } catch (MailException failure) {
            if (failure.error() == MailError.UNAVAILABLE) {
                counts.add(login.account(), -envelope.recipients().size(), now);
            }
            throw failure;
        }
        return envelope;
    }

    private Actor actor(AccountId user, AccountId account) {
        if (user.equals(account)) {
            return new Actor.Owner();
        }
        if (!rights.delegates().has(account, user)) {
            throw new SetError("forbiddenToSend", "The user may not send for this account");
        }
        return guests.in(
                account,
                owners.owner(account).currentOutline(),
                new Actor.Guest(user, guests.groups().of(user)));
    }

    private MailEnvelope checked(MailEnvelope envelope, Identity login) {
        List<String> recipients = envelope.recipients().stream().distinct().toList();
        int most = Math.min(RECIPIENTS, counts.perHour());
        if (!MAILBOX.matcher(envelope.sender()).matches()
                || !rights.allows(login, envelope.sender())) {
            throw new SetError("forbiddenMailFrom", "The user may not send under this mailFrom");
        }
        if (recipients.isEmpty()) {
            throw new SetError("noRecipients", "The email has no recipient");
        }
        if (recipients.size() > most) {
            throw new SetError(
                    "tooManyRecipients", "The email has too many recipients", List.of(), most);
        }
        List<String> invalid =
                recipients.stream().filter(MAILBOX.asMatchPredicate().negate()).toList();
        if (!invalid.isEmpty()) {
            throw new SetError("invalidRecipients", "These are no addresses", invalid, 0);
        }
        return new MailEnvelope(envelope.sender(), recipients);
    }

    private byte[] read(AccountId account, EmailId email, Span span) {
        ByteBuffer octets = ByteBuffer.allocate((int) span.length());
        contents.read(
                account,
                List.of(new ContentRange(email, span)),
                (_, piece, _) -> octets.put(piece.asReadOnlyBuffer()));
        if (octets.hasRemaining()) {
            throw new MailException(MailError.CORRUPTION, "The message is shorter than its size");
        }
        return octets.array();
    }
}
