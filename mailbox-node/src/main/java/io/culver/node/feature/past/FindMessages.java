package io.culver.node.feature.past;

import io.culver.mime.SentDate;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.Envelope;
import io.culver.model.LoginName;
import io.culver.node.feature.past.history.PastLimits;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.PrivateText;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.api.TextForms;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;

/** Fails with {@code PERMISSION_DENIED} unless the caller may see senders and subjects. */
@Description(
        name = "message find",
        audit = "find-messages",
        right = Right.MAIL,
        reads = true,
        users = true,
        takesLong = true,
        text = {
            "Finds messages by a part of their sender or subject, also deleted ones, newest first.",
            "Administrators need the user's consent."
        })
public record FindMessages(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account,
        @Argument(label = "TEXT", text = "A part of the sender or of the subject.") String text)
        implements Operation<PastTopic, FindMessages.Found> {
    /**
     * The newest matches.
     *
     * @param complete false if older messages were not searched
     */
    public record Found(List<Match> messages, boolean complete) {}

    /** A message, with the time of its Date field. */
    public record Match(
            EmailId emailId,
            Optional<Instant> sent,
            Optional<PrivateText> from,
            Optional<PrivateText> subject) {}

    @Override
    public Found run(Call<PastTopic> on) {
        return Replays.of(account, on, id -> search(id, on));
    }

    private Found search(AccountId id, Call<PastTopic> on) {
        Heading.requireSearchable(this, on);
        List<Match> matches = new ArrayList<>();
        BiPredicate<EmailId, Envelope> collectUntilFull =
                (email, envelope) -> {
                    match(email, envelope).ifPresent(matches::add);
                    return matches.size() < PastLimits.FOUND_MESSAGES;
                };
        boolean isComplete = on.topic().past().search(id, collectUntilFull);
        return new Found(matches, isComplete);
    }

    private Optional<Match> match(EmailId email, Envelope envelope) {
        Heading heading = Heading.of(envelope);
        if (!heading.contains(text)) {
            return Optional.empty();
        }
        Optional<Instant> sent = envelope.date().flatMap(SentDate::moment);
        return Optional.of(new Match(email, sent, heading.from(), heading.subject()));
    }

    @Override
    public void print(Found found, Output out) {
        for (Match it : found.messages()) {
            out.line(
                    "%s %s%s",
                    TextForms.format(it.emailId()),
                    it.sent().map(Instant::toString).orElse("-"),
                    Heading.text(it.from(), it.subject()));
        }
        if (!found.complete()) {
            out.note("older messages were not searched");
        }
    }
}
