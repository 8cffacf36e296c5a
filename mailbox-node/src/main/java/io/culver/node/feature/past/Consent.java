package io.culver.node.feature.past;

import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Output;
import java.time.Instant;
import java.util.Optional;

/**
 * Whether support may see the senders and subjects of an account.
 *
 * @param until absent if they may not
 */
public record Consent(Optional<Instant> until) {
    /** The account, if the caller is its user or the operator; else {@code PERMISSION_DENIED}. */
    static AccountId ownAccount(LoginName name, Call<PastTopic> on) {
        AccountId account = on.accounts().find(name);
        if (!on.caller().isOperator() && !on.caller().owns(account)) {
            throw new MailException(
                    MailError.PERMISSION_DENIED,
                    "only the user can give or withdraw their consent");
        }
        return account;
    }

    void print(Output out) {
        until.ifPresentOrElse(
                it -> out.line("support sees senders and subjects until %s", it),
                () -> out.line("support sees no senders and subjects"));
    }
}
