package io.culver.node.frame.task;

import io.culver.model.Secret;
import io.culver.node.frame.api.Audit;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import java.util.Optional;

/** An operation for tests, whose result has secrets as that of {@code receiver add} does. */
@Description(name = "secret", right = Right.CONTENT, task = true, text = "Makes secrets.")
public record MakeSecret() implements Operation<TaskNode.Counting, MakeSecret.Made> {
    public record Made(Secret token, Optional<Secret> secret) {}

    @Override
    public Audit audit() {
        return Audit.of("make-secret");
    }

    @Override
    public Made run(Call<TaskNode.Counting> on) {
        return new Made(Secret.of("hunter1"), Optional.of(Secret.of("hunter2")));
    }

    @Override
    public void print(Made result, Output out) {}
}
