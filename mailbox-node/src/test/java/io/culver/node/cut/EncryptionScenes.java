package io.culver.node.cut;

import static io.culver.node.cut.Scene.Trait.MANY;
import static io.culver.node.cut.Scene.Trait.MASTER_KEYS;

import io.culver.mailbox.store.encryption.EncryptedStores;
import io.culver.node.admin.encryption.SafeCopy;
import io.culver.node.admin.lastbackup.LastBackup;
import io.culver.storage.codec.SealingKeys;
import java.time.Duration;
import java.util.List;

/** The scenes of encryption at rest. */
final class EncryptionScenes {
    private static final String ENABLE = "encryption enable {safeCopy:$copy}";
    private static final String ROTATE = "encryption rotate {safeCopy:$copy}";

    private EncryptionScenes() {}

    static List<Scene> all() {
        return List.of(
                Scene.of(ENABLE)
                        .after(EncryptionScenes::copyKeys)
                        .with(MASTER_KEYS, MANY)
                        .gradually(
                                "row store encryption-due",
                                "It lets 'cluster check' ask for the repetition, which deletes it."),
                beforeRotation(Scene.of(ROTATE))
                        .gradually(
                                "row store encryption",
                                "Both keys are needed until it is repeated, as 'encryption status' says."),
                beforeRotation(Scene.of("encryption retire {fingerprint:$first}"))
                        .after(ROTATE)
                        .after(EncryptionScenes::backUp));
    }

    /** Bob was erased long ago. */
    private static Scene beforeRotation(Scene scene) {
        return scene.with(MASTER_KEYS, MANY)
                .after(EncryptionScenes::copyKeys)
                .after(ENABLE, "account delete {account:$bob, now:true}")
                .after((world, node) -> {
                    world.pass(Duration.ofDays(1));
                    world.pass(Duration.ofDays(8));
                    world.masterKeys.addFirst(EncryptedStores.key(2));
                    copyKeys(world, node);
                });
    }

    private static void copyKeys(World world, CutNode node) {
        SealingKeys keys = EncryptedStores.file(world.masterKeys);
        world.values.put("copy", SafeCopy.of(keys).value());
        world.values.put("first", keys.fingerprints().getLast());
    }

    private static void backUp(World world, CutNode node) {
        new LastBackup(world.clock.instant()).writeTo(world.store.accounts().registry());
    }
}
