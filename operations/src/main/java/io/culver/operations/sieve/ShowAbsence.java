package io.culver.operations.sieve;

import io.culver.model.LoginName;
import io.culver.operations.api.Argument;
import io.culver.operations.api.Audit;
import io.culver.operations.api.Description;
import io.culver.operations.api.Operation;
import io.culver.operations.api.Output;
import io.culver.operations.api.Right;
import io.culver.operations.api.Services;

/** Fails with {@code NO_SUCH_ACCOUNT}. */
@Description(
        name = "absence show",
        right = Right.CONTENT,
        users = true,
        reads = true,
        text = "Shows the absence note.")
public record ShowAbsence(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account)
        implements Operation<Absence> {

    @Override
    public Audit audit() {
        return Audit.of("show-absence").withAccount(account);
    }

    @Override
    public Absence run(Services on) {
        return Absence.of(new StoredScripts(on, account).read(), on);
    }

    @Override
    public void print(Absence absence, Output out) {
        absence.printState(out);
        if (!absence.subject().isEmpty()) {
            out.line("subject: %s", absence.subject());
        }
        absence.text().lines().forEach(line -> out.line("%s", line));
    }
}
