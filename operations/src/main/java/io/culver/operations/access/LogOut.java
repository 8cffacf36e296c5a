package io.culver.operations.access;

import io.culver.model.Secret;
import io.culver.operations.api.Argument;
import io.culver.operations.api.Audit;
import io.culver.operations.api.Description;
import io.culver.operations.api.Operation;
import io.culver.operations.api.Output;
import io.culver.operations.api.Right;
import io.culver.operations.api.Services;
import io.culver.operations.api.TextForms;

/** Succeeds if the login has ended already. */
@Description(
        name = "console logout",
        right = Right.LOGIN,
        isForConsole = true,
        text = "Ends a login to the console.")
public record LogOut(@Argument(text = "Its token.") Secret token)
        implements Operation<Operation.Done> {
    @Override
    public Audit audit() {
        return Audit.of("log-out");
    }

    @Override
    public Done run(Services on) {
        on.get(ConsoleLogins.class).end(Token.parse(TextForms.format(token)));
        return new Done();
    }

    @Override
    public void print(Done done, Output out) {}
}
