package io.culver.node.admin.attention;

import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.api.TextForms;
import java.util.Optional;

/** Leaves out accounts that no longer have the name. */
@Description(
        name = "account alarms",
        audit = "list-alarms",
        right = Right.SESSIONS,
        reads = true,
        limitsItself = true,
        text = "Lists the last 50 suspicious logins of the past week, in all accounts.")
public record ListAlarms() implements Operation<AttentionTopic, AttentionTopic.Alarms> {
    @Override
    public AttentionTopic.Alarms run(Call<AttentionTopic> on) {
        AttentionTopic topic = on.topic();
        var stored =
                on.caller().hasAllDomains()
                        ? topic.in(Optional.empty())
                        : on.caller().domains().stream().map(Optional::of).flatMap(topic::in);
        return new AttentionTopic.Alarms(
                topic.latest(stored).alarms().stream()
                        .filter(it ->
                                on.directory()
                                        .findQuickly(it.account())
                                        .filter(entry ->
                                                entry.account().toString().equals(it.accountId()))
                                        .isPresent())
                        .toList());
    }

    @Override
    public void print(AttentionTopic.Alarms result, Output out) {
        result.alarms()
                .forEach(it ->
                        out.line("%s %s %s", it.time(), it.account(), TextForms.format(it.kind())));
    }
}
