package io.culver.node.frame.access;

import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Caller;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.api.TextForms;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Lets a program test its token, and the console choose its pages. */
@Description(
        name = "caller show",
        audit = "show-caller",
        right = Right.TOKEN,
        reads = true,
        forNewPassword = true,
        limitsItself = true,
        text = "Shows who calls, with their rights and domains.")
public record ShowCaller() implements Operation<AccessTopic, ShowCaller.Shown> {
    /**
     * The caller.
     *
     * @param name absent for the operator
     * @param isUser whether the caller has logged in with the account of this name
     * @param domains in which the rights hold; empty for all
     * @param proof of a user
     * @param withheld whether the user is an administrator, but not with this login
     * @param byLink whether the user has come by a login link
     * @param owesPassword whether the user must choose a new password before anything else
     * @param officer whether they have the right holds, which is not in the list
     */
    public record Shown(
            Optional<LoginName> name,
            boolean isUser,
            List<Right> rights,
            List<DomainName> domains,
            boolean readOnly,
            Optional<Caller.Proof> proof,
            boolean withheld,
            boolean byLink,
            boolean owesPassword,
            boolean officer) {}

    @Override
    public Shown run(Call<AccessTopic> on) {
        Caller caller = on.caller();
        return new Shown(
                caller.name(),
                caller.account().isPresent(),
                caller.rights().stream()
                        .filter(it -> it.compareTo(Right.TOKEN) > 0 && it != Right.HOLDS)
                        .sorted()
                        .toList(),
                caller.domains().stream().sorted(Comparator.comparing(DomainName::value)).toList(),
                caller.isReadOnly(),
                caller.account().map(_ -> caller.proof()),
                !caller.isAdministrator()
                        && !caller.owesPassword()
                        && caller.account().flatMap(on.topic().administrators()::of).isPresent(),
                caller.isByLink(),
                caller.owesPassword(),
                caller.rights().contains(Right.HOLDS));
    }

    @Override
    public void print(Shown shown, Output out) {
        out.line(
                "%s: %s%s",
                shown.name().map(LoginName::value).orElse("the operator"),
                shown.rights().stream().map(TextForms::format).collect(Collectors.joining(" ")),
                shown.officer() ? " holds" : "");
    }
}
