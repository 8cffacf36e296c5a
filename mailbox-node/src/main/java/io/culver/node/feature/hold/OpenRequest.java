package io.culver.node.feature.hold;

import io.culver.node.feature.hold.store.HoldRequest;
import io.culver.node.frame.api.TextForms;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A request, as results show it.
 *
 * @param arguments as JSON
 * @param accounts their ids
 */
public record OpenRequest(
        long request,
        HoldRequest.Purpose purpose,
        String arguments,
        List<String> accounts,
        String asker,
        Optional<String> approver,
        HoldRequest.State state,
        Instant until) {

    static OpenRequest of(HoldRequest it) {
        return new OpenRequest(
                it.number(),
                it.purpose(),
                it.arguments(),
                it.accounts(),
                it.asker(),
                it.approver(),
                it.state(),
                it.changed().plus(HoldLimits.VALIDITY));
    }

    String line() {
        return "request %s of %s, %s, until %s: %s"
                .formatted(request, asker, TextForms.format(state), until, work());
    }

    String work() {
        return TextForms.format(purpose)
                + (purpose == HoldRequest.Purpose.RELEASE ? "" : " " + arguments);
    }
}
