package io.culver.node.admin.encryption;

import io.culver.node.frame.api.TextValue;
import io.culver.storage.codec.MasterKeys;
import io.culver.storage.codec.SealingKey;
import io.culver.storage.codec.SealingKeys;
import java.util.List;

/**
 * Shows that the operator has a copy of master keys. The command reads the file, and sends no key.
 *
 * @param value the {@link MasterKeys#proof} of each key, with commas between them
 */
public record SafeCopy(String value) implements TextValue {
    public static final String PATTERN = "[0-9a-f]{16}(,[0-9a-f]{16}){0,99}";

    static final String HELP =
            "Your copy of the master keys, from outside the cluster; - is standard input. It is compared, and no key is sent.";

    public SafeCopy {
        if (!value.matches(PATTERN)) {
            throw new IllegalArgumentException(
                    "a safe copy is given as 16 hexadecimal digits for each key, with commas between them");
        }
    }

    public static SafeCopy of(SealingKeys keys) {
        return new SafeCopy(String.join(",", MasterKeys.proofs(keys)));
    }

    boolean has(SealingKey key) {
        return List.of(value.split(",", -1)).contains(MasterKeys.proof(key));
    }
}
