package io.culver.sieve.delivery;

import io.culver.model.MailboxName;
import io.culver.model.NameForm;
import io.culver.model.SpecialUse;
import java.util.List;
import java.util.Optional;

/** What a script may know about the recipient's account. */
public interface Account {
    boolean hasMailbox(MailboxName name);

    /** How the user's mail programs show the names of mailboxes. */
    default NameForm nameForm() {
        return NameForm.STANDARD;
    }

    /** A mailbox with a special use. */
    Optional<MailboxName> mailboxFor(SpecialUse use);

    boolean hasUse(MailboxName name, SpecialUse use);

    /** All addresses of the user, for automatic replies. */
    List<String> addresses();

    /** The text of an included script; empty if the script does not exist. */
    Optional<String> script(ScriptPlace place, String name);

    /** Whether a {@link Outcome.SeenId} with this id was recorded and has not expired. */
    boolean hasSeen(String id);

    /** Where an included script is. RFC 6609 §3.2 */
    enum ScriptPlace {
        PERSONAL,
        GLOBAL
    }
}
