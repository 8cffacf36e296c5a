package io.culver.node.admin.recipient;

import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;

/** A repetition begins the week again. */
@Description(
        name = "recipient start-waiting",
        audit = "start-waiting-for-recipients",
        right = Right.SYSTEM,
        text = {
            "Lets mail for unknown addresses wait for a week, as a restore does.",
            "Use it if accounts are missing for a reason that Culver cannot see, such as a volume snapshot that was rolled back."
        })
public record StartWaiting() implements Operation<RecipientTopic, StopWaiting.Remaining> {
    @Override
    public StopWaiting.Remaining run(Call<RecipientTopic> on) {
        on.topic().period().begin();
        return new StopWaiting.Remaining(on.topic().check());
    }

    @Override
    public void print(StopWaiting.Remaining result, Output out) {
        ListWaiting.explain(result.reasons()).forEach(it -> out.line("%s", it));
    }
}
