package io.culver.node.feature.webhook;

import io.culver.accounts.store.DirectoryEntry;
import io.culver.mailbox.store.LogPosition;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.node.feature.webhook.domain.EventKind;
import io.culver.node.feature.webhook.feed.AccountEvent;
import io.culver.node.feature.webhook.feed.EventPage;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Paged;
import io.culver.node.frame.api.Right;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** For programs that keep their own position. It needs no receiver. */
@Description(
        name = "event list",
        audit = "list-events",
        right = Right.CONTENT,
        reads = true,
        takesLong = true,
        text = "Prints the events of an account as JSON, one in each line, oldest first.")
public record ListEvents(
        @Argument(label = "NAME", text = "A name of the account.") LoginName account,
        @Argument(
                        option = "--since",
                        label = "NUMBER",
                        text =
                                "Only events with a higher number. Without it, all that are retained.")
                Optional<Long> since,
        @Argument(
                        option = "--alarms",
                        text = "The login alerts instead, which have numbers of their own.")
                boolean alarms,
        @Argument(isInCommand = false, text = Paged.AFTER) Optional<String> after,
        @Argument(isInCommand = false, text = Paged.LIMIT) Optional<Integer> limit)
        implements Operation<WebhookTopic, ListEvents.Page>, Paged {
    private static final Pattern CURSOR = Pattern.compile("([0-9]{1,18})\\.([0-9]{1,18})");

    public ListEvents {
        if (since.orElse(0L) < 0) {
            throw new IllegalArgumentException("since must not be negative");
        }
    }

    /**
     * In the order of their numbers and indexes.
     *
     * @param upTo all events up to this number are listed: the next {@code since}
     */
    public record Page(List<Event> events, long upTo, Optional<String> next) {}

    @Override
    public Page run(Call<WebhookTopic> on) {
        DirectoryEntry entry = on.accounts().names().entry(account);

        LogPosition from =
                after.map(ListEvents::position)
                        .orElse(LogPosition.after(new ModSeq(since.orElse(0L))));
        EventPage page = on.topic().receivers().read(entry.account(), alarms, from, pageSize());
        LogPosition end = page.end();
        if (from.known().isAfter(end.known())) {
            throw new MailException(
                    MailError.INVALID,
                    "arguments.since: the account's last number is %s; it may have been restored from a backup"
                            .formatted(end.known().value()));
        }
        Optional<AccountEvent> lost =
                page.events().stream().filter(it -> it.kind() == EventKind.LOST).findFirst();
        if (lost.isPresent()
                && !alarms
                && on.topic()
                        .owners()
                        .owner(entry.account())
                        .currentOutline()
                        .lives()
                        .skip(from.known())) {
            throw new MailException(
                    MailError.INVALID,
                    "arguments.since: the account was restored to an earlier state, so read it anew; the events since number %s can be listed"
                            .formatted(lost.get().number()));
        }
        if (lost.isPresent() && (since.isPresent() || after.isPresent())) {
            throw new MailException(
                    MailError.CANNOT,
                    "the events up to number %s are beyond the retention; those since it can be listed"
                            .formatted(lost.get().number()));
        }
        return new Page(
                page.events().stream()
                        .filter(it -> it.kind() != EventKind.LOST)
                        .map(it -> Event.of(entry.account(), entry.login(), it))
                        .toList(),
                end.known().value(),
                page.isLast()
                        ? Optional.empty()
                        : Optional.of(end.known().value() + "." + end.part()));
    }

    private static LogPosition position(String cursor) {
        Matcher parts = CURSOR.matcher(cursor);
        if (!parts.matches()) {
            throw new MailException(
                    MailError.INVALID, "arguments.after: not the value of next in a page");
        }
        return new LogPosition(
                new ModSeq(Long.parseLong(parts.group(1))), Long.parseLong(parts.group(2)));
    }

    @Override
    public void print(Page page, Output out) {
        page.events().forEach(it -> out.line("%s", Event.json(it)));
    }
}
