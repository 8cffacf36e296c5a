package io.culver.node.admin.encryption;

import io.culver.mailbox.store.KeyChain;
import io.culver.model.MailException;
import io.culver.node.frame.api.Repetition;
import java.util.List;
import java.util.Optional;

/**
 * Repeats in a restored store the rotations since its backup, so that new mail and new backups do
 * not depend on a master key that was given up. ADR 0134
 */
final class LaterRotation {
    private LaterRotation() {}

    /**
     * @param later the chain of the latest record of the same store
     * @param alive is called now and then
     */
    static List<Repetition> plan(EncryptionTopic topic, KeyChain later, Runnable alive) {
        String key = later.active();
        Optional<KeyChain> own = topic.rows().soundChain().filter(it -> isBehind(it, later));
        if (own.isEmpty()) {
            return List.of();
        }
        List<String> former = own.get().keys().stream().filter(it -> !it.equals(key)).toList();
        String text =
                "%s is active again, as after the last rotation; retire %s in a week"
                        .formatted(key, String.join(" and ", former));
        return List.of(Repetition.revoking(text, () -> rotate(topic, key, alive)));
    }

    /** Also if an interrupted adoption has begun the rotation. */
    private static boolean isBehind(KeyChain own, KeyChain later) {
        if (own.active().equals(later.active())) {
            return own.rotated().isEmpty() && later.rotated().isPresent();
        }
        return later.hasHad(own.active()) && !own.hasHad(later.active());
    }

    /** The safe copy was compared when the key first became active. */
    private static void rotate(EncryptionTopic topic, String key, Runnable alive) {
        try {
            topic.checks().requireOnAllNodes(List.of(key));
        } catch (MailException refusal) {
            // A node that is away must not keep the store closed.
            throw unfinished(String.valueOf(refusal.getMessage()));
        }
        if (RotateKeys.rotateTo(topic, key, _ -> alive.run()).failed() > 0) {
            throw unfinished("some data keys need another master key");
        }
    }

    private static MailException unfinished(String cause) {
        return KeyChecks.refusal(
                "%s; a former key stays in use until 'culver encryption rotate'", cause);
    }
}
