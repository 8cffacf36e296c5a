package io.culver.node.feature.past;

import io.culver.mailbox.domain.NewMessage;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.Flag;
import io.culver.model.Flags;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.PrivateText;
import io.culver.node.frame.api.TextForms;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A message of the past or the present.
 *
 * @param size in octets
 */
public record ListedMessage(
        EmailId emailId,
        Instant received,
        long size,
        List<String> flags,
        Optional<PrivateText> from,
        Optional<PrivateText> subject) {
    /** Reads senders and subjects only if the caller of the operation may see them. */
    static List<ListedMessage> of(
            List<NewMessage> messages,
            AccountId account,
            Operation<?, ?> operation,
            Call<PastTopic> on) {
        Map<EmailId, Heading> headings =
                Heading.of(
                        messages.stream().map(NewMessage::email).toList(), account, operation, on);
        return messages.stream()
                .map(it -> {
                    Heading heading = headings.getOrDefault(it.email(), Heading.NONE);
                    return new ListedMessage(
                            it.email(),
                            it.internalDate().instant(),
                            it.size().octets(),
                            names(it.flags()),
                            heading.from(),
                            heading.subject());
                })
                .toList();
    }

    static List<String> names(Flags flags) {
        return flags.stream().map(Flag::name).toList();
    }

    String text() {
        return "%s %s %s %s%s"
                .formatted(
                        TextForms.format(emailId),
                        received,
                        size,
                        flags,
                        Heading.text(from, subject));
    }
}
