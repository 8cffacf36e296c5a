package io.culver.node.access;

import io.culver.model.Secret;
import io.culver.node.api.Argument;
import io.culver.node.api.Audit;
import io.culver.node.api.Call;
import io.culver.node.api.Description;
import io.culver.node.api.Operation;
import io.culver.node.api.Output;
import io.culver.node.api.Right;
import io.culver.node.api.TextForms;

/** Succeeds if the login has ended already. */
@Description(
        name = "console logout",
        right = Right.LOGIN,
        isForConsole = true,
        text = "Ends a login to the console.")
public record LogOut(@Argument(text = "Its token.") Secret token)
        implements Operation<AccessTopic, Operation.Done> {
    @Override
    public Audit audit() {
        return Audit.of("log-out");
    }

    @Override
    public Done run(Call<AccessTopic> on) {
        on.topic().logins().end(Token.parse(TextForms.format(token)));
        return new Done();
    }

    @Override
    public void print(Done done, Output out) {}
}
