package io.culver.model;

import java.util.UUID;
import java.util.random.RandomGenerator;

/**
 * Identifies one requested change. A retry carries the same id, so that the change is made only
 * once.
 */
public record OpId(UUID value) {
    public static OpId random(RandomGenerator random) {
        return new OpId(new UUID(random.nextLong(), random.nextLong()));
    }

    @Override
    public String toString() {
        return value.toString();
    }
}
