package io.culver.node.frame.task;

import io.culver.model.LoginName;
import io.culver.model.Secret;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Audit;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Continuation;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.PrivateText;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.api.StoredFile;
import io.culver.node.frame.api.TextForms;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** An operation for tests: counts in steps that its node must allow, and keeps a resume point. */
@Description(name = "count", right = Right.MAIL, users = true, task = true, text = "Counts.")
public record Count(
        @Argument(text = "Whose.") LoginName account,
        @Argument(text = "How far.") long total,
        @Argument(text = "A secret.") Optional<Secret> password,
        @Argument(text = "A file.") Optional<StoredFile> file)
        implements Operation.WithProgress<TaskNode.Counting, Count.Counted> {

    /** With what not every caller may see. */
    public record Counted(
            long done, long total, List<LoginName> names, Optional<PrivateText> subject) {}

    /** The last step that was made. */
    public record Point(long step) {}

    static Count of(String account, long total) {
        return new Count(new LoginName(account), total, Optional.empty(), Optional.empty());
    }

    @Override
    public Audit audit() {
        return Audit.of("count");
    }

    @Override
    public Counted run(Call<TaskNode.Counting> on, Consumer<Counted> progress) {
        Continuation task = on.task();
        TaskNode node = on.topic().node();
        for (long step = task.kept(Point.class).map(Point::step).orElse(0L) + 1;
                step <= total;
                step++) {
            node.awaitPermit();
            progress.accept(counted(step - 1));
            node.steps.add(
                    step
                            + password.map(it -> " " + TextForms.format(it)).orElse("")
                            + (task.isContinued() ? " continued" : ""));
            task.keep(new Point(step));
        }
        return counted(total);
    }

    private Counted counted(long done) {
        return new Counted(
                done,
                total,
                List.of(account, new LoginName("bob@b.example")),
                Optional.of(new PrivateText("private")));
    }

    @Override
    public void print(Counted result, Output out) {}
}
