package io.culver.node.feature.hold;

import io.culver.node.feature.hold.store.Matter;
import io.culver.node.feature.hold.store.MatterAction;
import io.culver.node.feature.hold.store.MatterName;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.RecordJson;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.api.TextForms;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Fails with {@code NO_SUCH_ACCOUNT}. */
@Description(
        name = "hold show",
        audit = "show-hold",
        right = Right.HOLDS,
        reads = true,
        limitsItself = true,
        json = true,
        takesLong = true,
        text = {"Shows a matter: its accounts, its open requests, and its latest 50 actions."})
public record ShowHold(@Argument(label = "MATTER", text = MatterName.TEXT) MatterName matter)
        implements Operation<HoldTopic, ShowHold.Shown> {
    /** A {@link MatterAction} without its file, which only the officer who has exported may get. */
    public record Action(
            Instant time,
            MatterAction.Kind kind,
            Optional<String> by,
            List<String> accounts,
            Optional<Long> request,
            Optional<String> arguments) {
        static Action of(MatterAction it) {
            return new Action(
                    it.time(), it.kind(), it.by(), it.accounts(), it.request(), it.arguments());
        }
    }

    /** Actions and requests are oldest first, and name accounts by their ids. */
    public record Shown(
            MatterName matter,
            Instant opened,
            List<KeptAccount> accounts,
            List<OpenRequest> requests,
            List<Action> actions) {}

    @Override
    public Shown run(Call<HoldTopic> on) {
        HoldTopic topic = on.topic();
        Matter found = topic.matters().require(matter, on.caller());
        return new Shown(
                found.name(),
                found.opened(),
                topic.shown(found, topic.matters().accounts(found), on.caller()),
                topic.approvals().open(found).stream().map(OpenRequest::of).toList(),
                topic.store().actions(found).latest(HoldLimits.SHOWN_ACTIONS).stream()
                        .map(Action::of)
                        .toList());
    }

    @Override
    public void print(Shown result, Output out) {
        if (out.isJson()) {
            out.line("%s", RecordJson.write(result));
            return;
        }
        out.line(
                "matter %s, opened %s",
                result.matter(), result.opened().truncatedTo(ChronoUnit.SECONDS));
        result.accounts().forEach(it -> out.line("%s", it.line()));
        Map<String, String> names =
                result.accounts().stream()
                        .collect(Collectors.toMap(KeptAccount::id, it -> it.account().value()));
        result.requests().forEach(it -> out.line("%s%s", it.line(), named(it.accounts(), names)));
        for (Action it : result.actions()) {
            out.line(
                    "%s  %s%s%s%s%s",
                    it.time().truncatedTo(ChronoUnit.SECONDS),
                    TextForms.format(it.kind()),
                    it.by().map(by -> " by " + by).orElse(""),
                    it.request().map(number -> ", request " + number).orElse(""),
                    it.arguments().map(text -> ": " + text).orElse(""),
                    named(it.accounts(), names));
        }
    }

    private static String named(List<String> ids, Map<String, String> names) {
        return ids.stream()
                .map(it -> "  " + names.getOrDefault(it, it))
                .sorted()
                .collect(Collectors.joining());
    }
}
