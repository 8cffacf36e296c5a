package io.culver.node.feature.bucket;

import static io.culver.node.feature.bucket.ModelMail.ACCOUNT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.accounts.store.Deletion;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.PasswordHash;
import io.culver.mailbox.owner.Pause;
import io.culver.mailbox.peer.Peers;
import io.culver.mailbox.round.Rounds;
import io.culver.model.LoginName;
import io.culver.node.feature.bucket.move.Collector;
import io.culver.node.feature.bucket.move.MoveRounds;
import io.culver.node.feature.bucket.move.Mover;
import io.culver.node.feature.bucket.read.ObjectReaders;
import io.culver.storage.codec.SealingKeys;
import io.culver.testkit.bucket.ObjectFault;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CancellationException;
import org.junit.jupiter.api.Test;

/** A legal hold can keep a deleted account for longer than a key or a bucket lasts. */
class DeletedAccountsTest extends MovingNode {
    @Test
    void theirMailOutlastsAKeyAndABucket() {
        String old = Base64.getEncoder().encodeToString(new byte[32]);
        String next = "B" + old.substring(1);
        node = node(SealingKeys.parse(List.of(old), random), first);
        add(255, 100);
        pass(9);
        assertEquals(255, moved());
        var entry = new DirectoryEntry(new LoginName("ada"), ACCOUNT, new PasswordHash("$x$"));
        store.accounts().directory().putDeletion(Deletion.erased(entry));

        node = node(SealingKeys.parse(List.of(next, old), random), first, second);
        runRounds(DAY.multipliedBy(10));

        node = node(SealingKeys.parse(List.of(next), random), first, second);
        first.set(ObjectFault.AWAY, 1);
        assertReadable();
    }

    private void runRounds(Duration time) {
        Instant end = clock.instant().plus(time);
        Pause pause =
                it -> {
                    clock.advance(it);
                    if (clock.instant().isAfter(end)) {
                        throw new CancellationException("the time is over");
                    }
                    if (it.isPositive()) {
                        node.watch().check();
                    }
                };
        var mover = new Mover(node, mail, new ObjectReaders(node, (_, _) -> {}).store());
        var rounds =
                new MoveRounds(
                        node, mover, new Collector(node, mail), store.accounts().directory());
        new Rounds(Runnable::run, Peers.NONE, pause, node.meters()).run(rounds.moving());
    }
}
