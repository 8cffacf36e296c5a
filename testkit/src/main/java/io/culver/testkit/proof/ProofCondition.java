package io.culver.testkit.proof;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Skips the proofs that {@code -Dproofs.groups} and {@code -Dproofs.deadline} exclude. */
final class ProofCondition implements ExecutionCondition {
    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        var schedule =
                ProofSchedule.parse(
                        System.getProperty("proofs.groups", ""),
                        System.getProperty("proofs.deadline", ""));
        // The cases of a parameterized proof have its element, and run once it has begun.
        boolean hasBegun =
                context.getParent()
                        .flatMap(ExtensionContext::getElement)
                        .equals(context.getElement());
        return context.getElement()
                .filter(_ -> !hasBegun)
                .map(element -> element.getAnnotation(Proof.class))
                .flatMap(proof ->
                        schedule.obstacle(
                                proof.group(), Duration.ofMinutes(proof.minutes()), Instant.now()))
                .map(ConditionEvaluationResult::disabled)
                .orElse(ConditionEvaluationResult.enabled("nothing excludes it"));
    }
}
