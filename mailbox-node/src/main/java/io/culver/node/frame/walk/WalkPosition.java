package io.culver.node.frame.walk;

import io.culver.model.LoginName;
import java.util.Optional;

/**
 * Where a walk resumes. At most one part is present: version 0.3 would skip all names up to {@code
 * finished}.
 *
 * @param finished the last account of a walk in the order of names
 * @param inSlices the last slice and account id of a walk in the order of slices
 */
public record WalkPosition(Optional<LoginName> finished, Optional<String> inSlices) {
    public static final WalkPosition START = new WalkPosition(Optional.empty(), Optional.empty());

    public static WalkPosition after(LoginName name) {
        return new WalkPosition(Optional.of(name), Optional.empty());
    }
}
