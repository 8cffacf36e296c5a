package io.culver.testkit.proof;

import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Skips the proofs that {@code -Dproofs.groups} excludes. */
final class ProofCondition implements ExecutionCondition {
    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        var choice = ProofChoice.parse(System.getProperty("proofs.groups", ""));
        return context.getElement()
                .map(element -> element.getAnnotation(Proof.class))
                .flatMap(proof -> choice.obstacle(proof.group()))
                .map(ConditionEvaluationResult::disabled)
                .orElse(ConditionEvaluationResult.enabled("nothing excludes it"));
    }
}
