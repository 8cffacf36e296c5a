package io.culver.node.admin.mailbox;

import io.culver.model.Rights;
import io.culver.node.frame.api.TextValue;
import io.culver.node.frame.api.WrongUsage;

/** Rights on a mailbox, such as {@code lrs}. RFC 4314 §2.1 */
public record RightLetters(String value) implements TextValue {
    public RightLetters {
        try {
            value = Rights.parse(value).toString();
        } catch (IllegalArgumentException unknown) {
            throw new WrongUsage(
                    "--rights: " + unknown.getMessage() + " (known: " + Rights.ALL + ")");
        }
    }

    static RightLetters of(Rights rights) {
        return new RightLetters(rights.toString());
    }

    public Rights rights() {
        return Rights.parse(value);
    }

    @Override
    public String toString() {
        return value;
    }
}
