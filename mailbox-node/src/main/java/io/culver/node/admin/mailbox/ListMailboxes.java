package io.culver.node.admin.mailbox;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.MailboxState;
import io.culver.model.LoginName;
import io.culver.model.MailboxName;
import io.culver.model.SpecialUse;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Paged;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.api.TextForms;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Fails with {@code NO_SUCH_ACCOUNT}. */
@Description(
        name = "mailbox list",
        audit = "list-mailboxes",
        right = Right.MAIL,
        reads = true,
        users = true,
        json = true,
        text = "Lists the mailboxes of an account, with their use, messages and size.")
public record ListMailboxes(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account,
        @Argument(isInCommand = false, text = Paged.AFTER) Optional<String> after,
        @Argument(isInCommand = false, text = Paged.LIMIT) Optional<Integer> limit)
        implements Operation<MailboxTopic, ListMailboxes.Listed>, Paged {

    /** In the order of their names. */
    public record Listed(List<Mailbox> mailboxes, Optional<String> next) {}

    /**
     * A mailbox by its stored name.
     *
     * @param size of its messages, in octets
     * @param shared whether its access control list has entries
     * @param ownSeen whether each user has a \Seen of their own
     */
    public record Mailbox(
            MailboxName name,
            Optional<SpecialUse> use,
            long messages,
            long unseen,
            long size,
            boolean subscribed,
            boolean shared,
            boolean ownSeen) {}

    @Override
    public Listed run(Call<MailboxTopic> on) {
        int size = pageSize();
        AccountState state = new Mailboxes(on, account).current();
        List<Mailbox> found =
                state.mailboxes().stream()
                        .filter(it -> it.name().value().compareTo(after.orElse("")) > 0)
                        .sorted(Comparator.comparing(MailboxState::name))
                        .limit(size + 1L)
                        .map(it ->
                                new Mailbox(
                                        it.name(),
                                        it.use(),
                                        it.messages().count(),
                                        it.messages().unseen(),
                                        it.messages().octets(),
                                        state.isSubscribed(it.name()),
                                        !it.acl().isEmpty(),
                                        it.ownSeen().isPresent()))
                        .toList();
        return found.size() > size
                ? new Listed(
                        found.subList(0, size), Optional.of(found.get(size - 1).name().value()))
                : new Listed(found, Optional.empty());
    }

    @Override
    public void print(Listed listed, Output out) {
        for (Mailbox it : listed.mailboxes()) {
            if (out.isJson()) {
                out.json(fields(it));
            } else {
                out.line(
                        "%s: %d messages, %d unseen, %d octets%s%s",
                        it.name(),
                        it.messages(),
                        it.unseen(),
                        it.size(),
                        it.use().map(use -> ", " + use.attribute()).orElse(""),
                        it.shared() ? ", shared" : "");
            }
        }
    }

    private static Map<String, Object> fields(Mailbox it) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("name", it.name());
        it.use().ifPresent(use -> fields.put("use", TextForms.format(use)));
        fields.put("messages", it.messages());
        fields.put("unseen", it.unseen());
        fields.put("size", it.size());
        fields.put("subscribed", it.subscribed());
        fields.put("shared", it.shared());
        fields.put("ownSeen", it.ownSeen());
        return fields;
    }
}
