package io.culver.testkit.proof;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/** A test that runs only with {@code ./mvnw -Pproofs}, or when {@code .ci/run} takes its group. */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Tag("proof")
@ExtendWith(ProofCondition.class)
public @interface Proof {
    ProofGroup group();

    /**
     * How long it can take at its smallest size on two slow cores. It counts against the budget of
     * its group; the proof does not fail if it takes longer.
     */
    int minutes();
}
