package io.culver.mailbox.owner;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.mailbox.domain.Request;
import io.culver.mailbox.limits.CheckpointLimits;
import io.culver.mailbox.store.AccountLog;
import io.culver.model.AccountId;
import io.culver.model.AnnotationName;
import io.culver.model.NameForm;
import io.culver.model.Octets;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The node of a login finds the present form of names without loading the account, or leaves that
 * to the account's node.
 */
class NameFormAtLoginTest {
    private static final AccountId ACCOUNT = OwnerRig.ACCOUNT;
    private static final NameForm DOTS = NameForm.of('.', "");

    private final OwnerRig rig = new OwnerRig(1);
    private final AccountOwners other = rig.node();

    @BeforeEach
    void storeAnOutline() {
        try (AccountOwners node = rig.node()) {
            set(node.owner(ACCOUNT), DOTS.annotations());
        }
    }

    private void set(AccountOwner owner, Map<AnnotationName, Optional<Octets>> values) {
        owner.execute(rig.newOp(), new Request.SetMetadata(Optional.empty(), values));
    }

    private Optional<String> found() {
        var loads = rig.meters().timer("culver_owner_load_seconds");
        long before = loads.count();
        Optional<String> form = rig.mail(other).nameForm(ACCOUNT);
        assertEquals(before, loads.count());
        return form;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void eachChangeCountsAtOnce(boolean isLoaded) {
        if (isLoaded) {
            var _ = other.owner(ACCOUNT).current();
        }
        assertEquals(Optional.of(DOTS.text()), found());
        set(rig.owner(), DOTS.withoutUtf8().annotations());
        assertEquals(Optional.of(DOTS.withoutUtf8().text()), found());
        set(rig.owner(), Map.of(NameForm.ANNOTATION, Optional.empty()));
        assertEquals(Optional.of(""), found());
    }

    @Test
    void onlyOnePageOfTheLogIsRead() {
        AccountOwner owner = rig.owner();
        var _ = owner.current();
        for (int i = 0; i < CheckpointLimits.LOG_PAGE_ENTRIES; i++) {
            rig.create(owner, "m" + i);
        }
        assertEquals(Optional.of(DOTS.text()), found());
        rig.create(owner, "last");
        assertEquals(Optional.empty(), found());
    }

    @Test
    void aDamagedOutlineIsNotTakenForOneWithoutAForm() {
        rig.log()
                .putOutline(
                        ACCOUNT, rig.log().head(ACCOUNT).orElseThrow(), Octets.wrap(new byte[40]));
        assertEquals(Optional.of(DOTS.text()), found());
    }

    @Test
    void anAccountThatIsNotOpenIsLeftToItsNode() {
        AccountLog.close(rig.log(), ACCOUNT);
        assertEquals(Optional.empty(), found());
    }
}
