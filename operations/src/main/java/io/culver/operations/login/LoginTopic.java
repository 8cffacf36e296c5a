package io.culver.operations.login;

import io.culver.accounts.throttle.HeldLogins;
import io.culver.accounts.throttle.Throttle;
import io.culver.accounts.throttle.ThrottlePeers;
import io.culver.operations.api.OperationType;
import io.culver.operations.api.Parts;
import io.culver.operations.api.Topic;
import java.util.List;
import java.util.Map;

/** Credentials, logins and sessions. */
public final class LoginTopic implements Topic {
    @Override
    public List<OperationType> operations() {
        return List.of(
                new OperationType(AddAppPassword.class),
                new OperationType(BeginSecondFactor.class),
                new OperationType(ConfirmSecondFactor.class),
                new OperationType(EndSessions.class),
                new OperationType(ListAppPasswords.class),
                new OperationType(ListHeldLogins.class),
                new OperationType(ListLogins.class),
                new OperationType(ListSessions.class),
                new OperationType(StreamSessions.class),
                new OperationType(ReleaseLogins.class),
                new OperationType(RemoveSecondFactor.class),
                new OperationType(RevokeAppPassword.class),
                new OperationType(SetSecondFactor.class),
                new OperationType(ShowSecondFactor.class));
    }

    @Override
    public Map<String, String> groups() {
        return Map.of(
                "account app-password",
                        "Adds, lists and revokes app passwords: one for each program or device of a user.%n"
                                + "They work like the account's password, also if it needs a second factor.",
                "limit", "Shows who must wait because of wrong passwords, and releases them.",
                "second-factor",
                        "Sets up one-time codes in two steps, so that nobody is locked out.",
                "session", "Lists and ends the sessions at all front ends.");
    }

    @Override
    public void addTo(Parts parts) {
        parts.add(new HeldLogins(parts.get(Throttle.class), parts.get(ThrottlePeers.class)));
    }
}
