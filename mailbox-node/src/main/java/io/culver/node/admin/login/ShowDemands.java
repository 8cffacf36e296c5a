package io.culver.node.admin.login;

import io.culver.accounts.store.DirectoryEntry;
import io.culver.model.LoginName;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/** Fails with {@code NO_SUCH_ACCOUNT}. */
@Description(
        name = "account demand show",
        audit = "show-demands",
        right = Right.LOOKUP,
        reads = true,
        users = true,
        text = "Shows since when a new password or a new authentication is demanded.")
public record ShowDemands(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account)
        implements Operation<LoginTopic, ShowDemands.Shown> {
    /**
     * The demands that are in force.
     *
     * @param password when a new password was demanded
     * @param signOn the time before which no authentication at the OpenID provider counts
     * @param authenticatesAnew whether the provider and all nodes can enforce such a time
     */
    public record Shown(
            Optional<Instant> password, Optional<Instant> signOn, boolean authenticatesAnew) {}

    @Override
    public Shown run(Call<LoginTopic> on) {
        LoginTopic topic = on.topic();
        DirectoryEntry user = on.accounts().names().entry(account);
        return new Shown(
                topic.demands().passwordOf(user),
                topic.authenticatesAnew()
                        ? topic.demands().of(user.account()).signOn()
                        : Optional.empty(),
                topic.authenticatesAnew());
    }

    @Override
    public void print(Shown shown, Output out) {
        out.line("password: %s", since(shown.password()));
        out.line("sign-on: %s", since(shown.signOn()));
    }

    private static String since(Optional<Instant> time) {
        return time.map(it -> "demanded since " + it.truncatedTo(ChronoUnit.SECONDS)).orElse("-");
    }
}
