package io.culver.imap.extension.acl;

import io.culver.imap.protocol.ListReturnOption;
import io.culver.imap.wire.ArgumentReader;

/** {@code return-option =/ "MYRIGHTS"}: LIST returns the user's rights. RFC 8440 §6 */
final class MyRightsReturnOption implements ListReturnOption {

    @Override
    public String name() {
        return "MYRIGHTS";
    }

    @Override
    public Wanted parse(ArgumentReader in) {
        return (_, _) ->
                (mailbox, out) -> out.send(new MyRightsResponse(mailbox.name(), mailbox.rights()));
    }
}
