package io.culver.node.feature.hold.evidence;

import io.culver.model.EmailId;
import io.culver.model.LoginName;
import java.util.Optional;

/**
 * Something that a search or an export lacks.
 *
 * @param email absent if it concerns the account
 */
public record Gap(LoginName custodian, Optional<EmailId> email, Reason reason) {
    /** Why it is lacking. */
    public enum Reason {
        DAMAGED("the stored message is damaged"),
        MISSING("the store lacks this message"),
        DOCUMENTS("attached documents or encrypted parts were not searched"),
        TOO_LONG("only the beginning of its header, or its first parts, were searched"),
        SWEPT("deleted and swept before the hold"),
        NOT_STORED("mail was forwarded, discarded or refused without a copy"),
        LOG_DAMAGED(
                "the account's log is damaged: history, folders, dates and messages may be missing"),
        LOG_MISSING("the store lacks this account"),
        LOGINS_DAMAGED("the history of logins is damaged"),
        LATE("the account's erasure may have begun before the hold"),
        FORKED("a forced promotion may have left mail or history at the former primary"),
        MOVED("the account was moved to another installation, which has its later mail"),
        READDRESSED(
                "an address of the account now leads to another account, which is not included");

        private final String text;

        Reason(String text) {
            this.text = text;
        }
    }

    /** The reason as a sentence. */
    public String explanation() {
        return reason.text;
    }
}
