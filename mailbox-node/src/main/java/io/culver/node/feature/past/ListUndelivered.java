package io.culver.node.feature.past;

import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.Undelivered;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Paged;
import io.culver.node.frame.api.Right;
import java.util.List;
import java.util.Optional;

/** A search fails with {@code PERMISSION_DENIED} unless the caller may see senders and subjects. */
@Description(
        name = "message undelivered",
        audit = "list-undelivered",
        right = Right.MAIL,
        reads = true,
        users = true,
        text = {
            "Lists mail that was not stored, newest first: a filter discarded, forwarded or rejected it, or the account was full.",
            "What was forwarded counts as deleted mail, so message undelete brings it back until the retention ends."
        })
public record ListUndelivered(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account,
        @Argument(option = "--text", label = "TEXT", text = TimelineView.TEXT)
                Optional<String> text,
        @Argument(isInCommand = false, text = Paged.AFTER) Optional<String> after,
        @Argument(isInCommand = false, text = Paged.LIMIT) Optional<Integer> limit)
        implements Operation<PastTopic, ListUndelivered.Page>, Paged {
    /**
     * A page of messages.
     *
     * @param complete false if a day had more than are recorded
     */
    public record Page(
            List<UndeliveredMail.Attempt> messages, boolean complete, Optional<String> next) {}

    @Override
    public Page run(Call<PastTopic> on) {
        AccountId id = on.accounts().find(account);
        text.ifPresent(_ -> Heading.requireSearchable(this, on));
        UndeliveredMail.Day found =
                on.topic()
                        .undelivered()
                        .find(
                                id,
                                it ->
                                        text.map(new Heading(it.from(), it.subject())::contains)
                                                .orElse(true));
        var page = Cursors.page(this, found.messages().stream());
        return new Page(page, !found.incomplete(), Cursors.after(this, page));
    }

    @Override
    public void print(Page page, Output out) {
        page.messages().forEach(it -> out.line("%s", it.text()));
        if (page.messages().stream().anyMatch(it -> it.reason() == Undelivered.Reason.FORWARDED)) {
            out.note(
                    "forwarded mail is kept for the retention: 'culver message undelete %s --message-id ID' brings it back"
                            .formatted(account));
        }
        if (!page.complete()) {
            out.note("some days had more messages than are recorded");
        }
    }
}
