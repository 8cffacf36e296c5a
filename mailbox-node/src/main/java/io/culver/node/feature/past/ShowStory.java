package io.culver.node.feature.past;

import io.culver.model.EmailId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.node.feature.past.history.AccountPast;
import io.culver.node.feature.past.history.Author;
import io.culver.node.feature.past.history.MessageStory;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.PrivateText;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.api.TextForms;
import io.culver.node.frame.api.WrongUsage;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Fails with {@code NO_SUCH_MESSAGE} if the retained past does not know the message. */
@Description(
        name = "message story",
        audit = "show-story",
        right = Right.MAIL,
        reads = true,
        users = true,
        takesLong = true,
        text =
                "Shows what happened to a message from its arrival to its deletion, by whom and by which program.")
public record ShowStory(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account,
        @Argument(option = "--email-id", label = "ID", text = "The message with this EMAILID.")
                Optional<EmailId> emailId,
        @Argument(
                        option = "--message-id",
                        label = "ID",
                        text = "The messages with this Message-ID.")
                Optional<String> messageId)
        implements Operation<PastTopic, ShowStory.Stories> {
    public ShowStory {
        if (emailId.isPresent() == messageId.isPresent()) {
            throw new WrongUsage("give either an EMAILID or a Message-ID");
        }
    }

    /**
     * Several only if they have the same Message-ID.
     *
     * @param undelivered attempts with that Message-ID which stored nothing
     */
    public record Stories(List<Story> messages, List<UndeliveredMail.Attempt> undelivered) {}

    /**
     * What happened to a message and its copies.
     *
     * @param omitted the number of events before these
     * @param mailboxes that have it now
     */
    public record Story(
            EmailId emailId,
            Optional<PrivateText> from,
            Optional<PrivateText> subject,
            long omitted,
            List<Event> events,
            List<MailboxName> mailboxes) {}

    /**
     * One thing that happened.
     *
     * @param target where it was copied or moved to, or the new name of its mailbox
     */
    public record Event(
            Instant time,
            MessageStory.Kind kind,
            MailboxName mailbox,
            Optional<MailboxName> target,
            List<String> flagsAdded,
            List<String> flagsRemoved,
            ChangeAuthor by) {
        private static Event of(MessageStory.Event it, ChangeAuthor by) {
            return new Event(
                    it.time(),
                    it.kind(),
                    it.mailbox(),
                    it.target(),
                    ListedMessage.names(it.added()),
                    ListedMessage.names(it.removed()),
                    by);
        }

        private String text() {
            return "%s %s \"%s%s\"%s%s%s"
                    .formatted(
                            time,
                            TextForms.format(kind).replace('_', ' '),
                            mailbox,
                            target.map(it -> " -> " + it).orElse(""),
                            flagsAdded.isEmpty() ? "" : " +" + flagsAdded,
                            flagsRemoved.isEmpty() ? "" : " -" + flagsRemoved,
                            by.text());
        }
    }

    @Override
    public Stories run(Call<PastTopic> on) {
        AccountPast past = on.topic().past();
        return Replays.of(
                account,
                on,
                id -> {
                    List<EmailId> emails =
                            emailId.map(List::of)
                                    .orElseGet(
                                            () -> past.withMessageId(id, messageId.orElseThrow()));
                    List<AccountPast.Told> all = past.stories(id, emails);
                    var undelivered =
                            messageId
                                    .map(it -> on.topic().undelivered().withId(id, it))
                                    .orElse(List.of());
                    if (all.isEmpty() && undelivered.isEmpty()) {
                        throw new MailException(
                                MailError.NO_SUCH_MESSAGE,
                                "The account has no such message, and had none within its retention");
                    }
                    Map<EmailId, Heading> headings = Heading.of(emails, id, this, on);
                    var authors = ChangeAuthor.shownTo(on, id);
                    return new Stories(
                            all.stream().map(it -> story(it, headings, authors)).toList(),
                            undelivered);
                });
    }

    private static Story story(
            AccountPast.Told told,
            Map<EmailId, Heading> headings,
            Function<Author, ChangeAuthor> authors) {
        MessageStory story = told.story();
        Heading heading = headings.getOrDefault(story.email(), Heading.NONE);
        return new Story(
                story.email(),
                heading.from(),
                heading.subject(),
                story.omitted(),
                story.events().stream()
                        .map(it -> Event.of(it, authors.apply(it.author())))
                        .toList(),
                told.mailboxes());
    }

    @Override
    public void print(Stories stories, Output out) {
        stories.undelivered().forEach(it -> out.line("%s", it.text()));
        for (Story it : stories.messages()) {
            out.line("%s%s", TextForms.format(it.emailId()), Heading.text(it.from(), it.subject()));
            if (it.omitted() > 0) {
                out.line("%d earlier events are left out", it.omitted());
            }
            it.events().forEach(event -> out.line("%s", event.text()));
            String names =
                    it.mailboxes().stream()
                            .map(name -> "\"" + name + '"')
                            .collect(Collectors.joining(", "));
            out.line("now in %s", names.isEmpty() ? "no mailbox" : names);
        }
    }
}
