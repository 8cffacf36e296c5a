package io.culver.node.admin.recipient;

import io.culver.node.admin.recipient.MissingAccounts.Wait;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import java.time.temporal.ChronoUnit;
import java.util.List;

/** Leaves out the addresses that an account or a group has got since. */
@Description(
        name = "recipient waiting",
        audit = "list-waiting-recipients",
        right = Right.SYSTEM,
        reads = true,
        text = {
            "Lists the unknown addresses whose mail waits in the MTA, with the most attempts first.",
            "Mail waits while the store has no account, for a week after a restore, and while a rescue is due."
        })
public record ListWaiting() implements Operation<RecipientTopic, ListWaiting.Waiting> {
    /**
     * The mail that waits.
     *
     * @param reasons none if mail for unknown addresses bounces
     * @param complete false if there were more addresses than are recorded
     */
    public record Waiting(
            List<Wait> reasons, List<WaitingAddresses.Address> addresses, boolean complete) {}

    @Override
    public Waiting run(Call<RecipientTopic> on) {
        return on.topic().list();
    }

    @Override
    public void print(Waiting result, Output out) {
        explain(result.reasons()).forEach(out::note);
        for (WaitingAddresses.Address it : result.addresses()) {
            out.line(
                    "%s %d attempts, from %s to %s",
                    it.address(), it.attempts(), it.first(), it.last());
        }
        if (!result.complete()) {
            out.note("there were more addresses than are recorded; the MTA's log has all");
        }
    }

    static List<String> explain(List<Wait> waits) {
        return waits.isEmpty()
                ? List.of("mail for unknown addresses bounces")
                : waits.stream()
                        .map(it -> "mail for unknown addresses waits " + until(it))
                        .toList();
    }

    private static String until(Wait wait) {
        String since =
                wait.since().map(it -> it.truncatedTo(ChronoUnit.SECONDS).toString()).orElse("");
        return switch (wait.reason()) {
            case NO_ACCOUNT ->
                    "while the store has no account: if it should have some, check its volume or keyspace, and add none";
            case RESTORE ->
                    "for a week from %s: add the missing accounts and aliases, then run 'culver recipient stop-waiting'"
                            .formatted(since);
            case RESCUE ->
                    "until the site that was replaced at %s is rescued or given up"
                            .formatted(since);
        };
    }
}
