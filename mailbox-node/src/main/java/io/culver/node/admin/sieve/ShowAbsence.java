package io.culver.node.admin.sieve;

import io.culver.model.LoginName;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;

/** Fails with {@code NO_SUCH_ACCOUNT}. */
@Description(
        name = "absence show",
        audit = "show-absence",
        right = Right.CONTENT,
        users = true,
        reads = true,
        text = "Shows the vacation reply.")
public record ShowAbsence(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account)
        implements Operation<SieveTopic, Absence> {

    @Override
    public Absence run(Call<SieveTopic> on) {
        return Absence.of(new StoredScripts(on, account).read(), on);
    }

    @Override
    public void print(Absence absence, Output out) {
        absence.printState(out);
        if (!absence.subject().isEmpty()) {
            out.line("subject: %s", absence.subject());
        }
        absence.text().lines().forEach(line -> out.line("%s", line));
        absence.html().stream().flatMap(String::lines).forEach(line -> out.line("html: %s", line));
    }
}
