package io.culver.imap.protocol;

import io.culver.imap.wire.ResponseWriter;
import io.culver.model.Flag;
import io.culver.model.Flags;
import io.culver.model.Right;
import io.culver.model.Rights;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * {@code PERMANENTFLAGS}: the flags that the client can change permanently. RFC 9051 §7.1
 *
 * @param rights of the client; none if the mailbox is read-only. RFC 4314 §5.1.1
 */
public record PermanentFlags(List<Flag> keywords, Rights rights) implements ResponseCode {

    /** The maximum number of keywords in a mailbox; when it is reached, {@code \*} is left out. */
    public static final int MAX_KEYWORDS = 128;

    @Override
    public void writeTo(ResponseWriter out) {
        out.atom("PERMANENTFLAGS").space().list(names(), out::atom);
    }

    /** The untagged OK with this code. */
    public Status toStatus() {
        return Status.ok(
                this, rights.canChangeFlags() ? "Flags permitted" : "No permanent flags permitted");
    }

    private List<String> names() {
        Flags permitted = rights.changeable(Flags.copyOf(MailboxFlags.allFlags(keywords).toList()));
        List<String> names =
                MailboxFlags.allFlags(keywords)
                        .filter(permitted::contains)
                        .map(Flag::name)
                        .collect(Collectors.toCollection(ArrayList::new));
        if (rights.contains(Right.WRITE)
                && keywords.stream().filter(it -> !it.equals(Flag.HAS_ATTACHMENT)).count()
                        < MAX_KEYWORDS) {
            names.add("\\*");
        }
        return names;
    }
}
