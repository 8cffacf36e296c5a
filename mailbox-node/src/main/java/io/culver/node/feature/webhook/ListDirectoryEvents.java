package io.culver.node.feature.webhook;

import io.culver.model.DomainName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Audit;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Journal;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Paged;
import io.culver.node.frame.api.Right;
import java.util.List;
import java.util.Optional;

/** The caller keeps its own position. */
@Description(
        name = "event directory",
        right = Right.CONTENT,
        reads = true,
        text =
                "Lists the events of the kinds account, access and task that a webhook has, oldest first.")
public record ListDirectoryEvents(
        @Argument(text = ReceiverName.TEXT) ReceiverName name,
        @Argument(option = "--domain", text = ReceiverName.DOMAIN) Optional<DomainName> domain,
        @Argument(
                        option = "--since",
                        label = "NUMBER",
                        text =
                                "Only events with a higher number. Without it, all that are retained.")
                Optional<Long> since,
        @Argument(isInCommand = false, text = Paged.AFTER) Optional<String> after,
        @Argument(isInCommand = false, text = Paged.LIMIT) Optional<Integer> limit)
        implements Operation<WebhookTopic, ListDirectoryEvents.Page>, Paged {
    public ListDirectoryEvents {
        if (after.filter(it -> !it.matches("[0-9]{1,18}")).isPresent()) {
            throw new IllegalArgumentException("after: give the value of next in the page before");
        }
    }

    public record Page(List<DirectoryEvent> events, Optional<String> next) {}

    @Override
    public Audit audit() {
        return name.audit("list-events", domain);
    }

    @Override
    public Page run(Call<WebhookTopic> on) {
        Journal journal =
                on.topic().directory().journal(on.topic().receivers().require(name.in(domain)));
        long known = after.map(Long::parseLong).or(() -> since).orElse(0L);
        if (known > journal.head().last()) {
            throw new MailException(
                    MailError.CANNOT,
                    "the receiver has no event with this number; the store may have been restored from a backup");
        }
        List<DirectoryEvent> events =
                journal.after(known, pageSize()).stream().map(DirectoryEvent::of).toList();
        return new Page(
                events,
                events.size() < pageSize()
                        ? Optional.empty()
                        : Optional.of(Long.toString(events.getLast().number())));
    }

    @Override
    public void print(Page page, Output out) {
        page.events().forEach(it -> out.line("%s", Event.json(it)));
    }
}
