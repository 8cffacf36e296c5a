package io.culver.node.admin.login;

import io.culver.model.LoginName;
import io.culver.model.login.DelayedLogins;
import io.culver.node.frame.access.Access;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Caller;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Administrators of some domains get only their users, and no addresses that must wait. */
@Description(
        name = "limit list",
        audit = "list-held-logins",
        right = Right.SESSIONS,
        reads = true,
        limitsItself = true,
        text = {
            "Lists the users and addresses whose login attempts have to wait.",
            "For an address, only users who have not logged in there before have to."
        })
public record ListHeldLogins() implements Operation<LoginTopic, ListHeldLogins.Listed> {

    /** The 1,000 with the most wrong passwords, and the number of nodes that did not respond. */
    public record Listed(List<Held> held, int silentNodes) {}

    /**
     * Either a user or an address. Neither stands for all names that no account can have.
     *
     * @param account the name that was tried, whether or not an account has it
     * @param from for a user: up to ten of the addresses that guess
     * @param addressCount the number of all of them
     * @param delay how long the next attempt has to wait
     */
    public record Held(
            Optional<LoginName> account,
            Optional<String> address,
            int wrongPasswords,
            List<String> from,
            int addressCount,
            Duration delay) {}

    @Override
    public Listed run(Call<LoginTopic> on) {
        Caller caller = on.caller();
        Access access = on.topic().access();
        var held =
                on.topic()
                        .held()
                        .list(it ->
                                caller.hasAllDomains()
                                        || UserOrAddress.userIn(it.name())
                                                .filter(user -> access.has(caller, user))
                                                .isPresent());
        return new Listed(
                held.value().stream().map(ListHeldLogins::held).toList(), held.silentNodes());
    }

    private static Held held(DelayedLogins it) {
        Optional<LoginName> user = UserOrAddress.userIn(it.name());
        return new Held(
                user,
                Optional.of(it.name()).filter(name -> user.isEmpty() && !name.isEmpty()),
                it.wrongPasswords(),
                it.addresses(),
                it.addressCount(),
                it.delay());
    }

    @Override
    public void print(Listed listed, Output out) {
        for (Held it : listed.held()) {
            out.line(
                    "%s: %d wrong passwords%s, next attempt in %d s",
                    it.account().map(LoginName::value).or(it::address).orElse(""),
                    it.wrongPasswords(),
                    from(it),
                    it.delay().plusMillis(999).toSeconds());
        }
        if (listed.silentNodes() > 0) {
            out.note(listed.silentNodes() + " mailbox nodes did not respond");
            out.fails();
        }
    }

    private static String from(Held it) {
        if (it.from().isEmpty()) {
            return "";
        }
        int more = it.addressCount() - it.from().size();
        return " from "
                + String.join(" ", it.from())
                + (more > 0 ? " and " + more + " others" : "");
    }
}
