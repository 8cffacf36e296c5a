package io.culver.imap.base;

import io.culver.imap.protocol.Untagged;
import io.culver.imap.wire.ResponseWriter;
import io.culver.model.MailboxName;
import java.util.List;
import java.util.Optional;

/**
 * LIST, LSUB or XLIST: {@code mailbox-list}, a mailbox with its attributes. RFC 9051 §7.3.1
 *
 * @param response the name of the response
 * @param name as the client sees it
 * @param hasSubscribedChild whether RECURSIVEMATCH found a subscribed mailbox below. RFC 9051
 *     §6.3.9.6
 * @param oldName the name that the client used, if it is not the mailbox's. RFC 9051 §6.3.9.7
 */
public record ListResponse(
        String response,
        List<String> attributes,
        String name,
        boolean hasSubscribedChild,
        Optional<String> oldName)
        implements Untagged {

    public ListResponse {
        attributes = List.copyOf(attributes);
    }

    /** The response to {@code LIST "" ""}: the hierarchy delimiter. RFC 9051 §6.3.9 */
    public static Untagged separator(String response) {
        return line -> line.atom(response).atom(" (\\Noselect) ").separator().atom(" \"\"");
    }

    public static ListResponse of(String response, List<String> attributes, String name) {
        return of(response, attributes, name, false);
    }

    static ListResponse of(
            String response, List<String> attributes, String name, boolean hasSubscribedChild) {
        return new ListResponse(response, attributes, name, hasSubscribedChild, Optional.empty());
    }

    /**
     * A LIST response to another command, with OLDNAME if the client wrote the name differently.
     */
    static Untagged of(List<String> attributes, MailboxName name, Optional<String> oldName) {
        return line ->
                new ListResponse("LIST", attributes, line.names().toShown(name), false, oldName)
                        .writeTo(line);
    }

    @Override
    public void writeTo(ResponseWriter out) {
        out.atom(response).space().list(attributes, out::atom);
        out.space().separator().space().astring(out.encoded(name));
        if (hasSubscribedChild) {
            out.atom(" (\"CHILDINFO\" (\"SUBSCRIBED\"))");
        }
        oldName.ifPresent(old -> out.atom(" (\"OLDNAME\" (").astring(old).atom("))"));
    }
}
