package io.culver.node.frame.access;

import io.culver.model.Secret;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.api.TextForms;

/** Succeeds if the login has ended already. */
@Description(
        name = "console logout",
        audit = "log-out",
        right = Right.LOGIN,
        isForConsole = true,
        text = "Ends a login to the console.")
public record LogOut(@Argument(text = "Its token.") Secret token)
        implements Operation<AccessTopic, Operation.Done> {
    @Override
    public Done run(Call<AccessTopic> on) {
        on.topic().logins().end(Token.parse(TextForms.format(token)));
        return new Done();
    }

    @Override
    public void print(Done done, Output out) {}
}
