package io.culver.lmtp.filter;

import io.culver.lmtp.relay.AutomaticReply;
import io.culver.mime.HeaderBlock;
import io.culver.mime.SenderFields.Author;
import io.culver.model.RawText;
import io.culver.sieve.delivery.Action;
import io.culver.sieve.delivery.Delivery;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Makes the replies of {@code vacation}. RFC 5230 §5 */
final class Replies {
    /** A {@code msg-id} in ASCII that fits into a line. Others are left out. */
    private static final Pattern ID = Pattern.compile("<[!-;=?-~]{1,900}>");

    /** Ids of earlier messages in a reply: the first of the thread, and the latest. */
    private static final int EARLIER_MAX = 20;

    private Replies() {}

    /**
     * @param references as {@link #references} returns them
     */
    static AutomaticReply of(Action.Reply reply, Author from, List<String> references) {
        return new AutomaticReply(
                reply.to(),
                from.address(),
                from.name(),
                reply.subject(),
                reply.text(),
                reply.isMime(),
                references);
    }

    /** The value of References in a reply to this message. RFC 5322 §3.6.4 */
    static List<String> references(Delivery delivery) {
        List<String> own = ids(delivery.message().envelope().messageId());
        if (own.isEmpty()) {
            return List.of();
        }
        List<String> earlier =
                ids(
                        delivery.message()
                                .header()
                                .flatMap(header ->
                                        HeaderBlock.of(header.toBytes()).value("References")));
        List<String> answered = ids(delivery.message().envelope().inReplyTo());
        var all = new ArrayList<>(earlier.isEmpty() && answered.size() == 1 ? answered : earlier);
        if (all.size() > EARLIER_MAX) {
            all.subList(1, all.size() - EARLIER_MAX + 1).clear();
        }
        all.add(own.getFirst());
        return List.copyOf(all);
    }

    private static List<String> ids(Optional<RawText> value) {
        return ID.matcher(value.map(RawText::octets).orElse(""))
                .results()
                .map(MatchResult::group)
                .toList();
    }
}
