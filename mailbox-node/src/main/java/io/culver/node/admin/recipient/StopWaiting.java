package io.culver.node.admin.recipient;

import io.culver.node.admin.recipient.MissingAccounts.Wait;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import java.util.List;

/** Can be repeated. Mail keeps waiting for an empty store, and for a rescue. */
@Description(
        name = "recipient stop-waiting",
        audit = "stop-waiting-for-recipients",
        right = Right.SYSTEM,
        text = {
            "Ends the week after a restore: mail for unknown addresses bounces again, or goes to a catch-all.",
            "First add the accounts and aliases that are younger than the backup."
        })
public record StopWaiting() implements Operation<RecipientTopic, StopWaiting.Remaining> {
    /** Why mail for unknown addresses waits afterwards. */
    public record Remaining(List<Wait> reasons) {}

    @Override
    public Remaining run(Call<RecipientTopic> on) {
        on.topic().period().end();
        return new Remaining(on.topic().check());
    }

    @Override
    public void print(Remaining result, Output out) {
        ListWaiting.explain(result.reasons()).forEach(it -> out.line("%s", it));
    }
}
