package io.culver.node.feature.standby.follower;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.culver.mailbox.owner.ShippedLog;
import io.culver.node.feature.standby.link.Primary;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VerdictTest {
    private static final String CASES =
            """
            # case                  | name    | log    | mark      | exp.  | standing | relation  | rec.  | verdict
            a change of the log     | LIVE    | OPEN   | NONE      | false | OPEN     | CONTINUES | false | CONTINUE
            it is being moved       | LIVE    | OPEN   | NONE      | false | HELD     | CONTINUES | true  | CONTINUE
            deleted                 | LIVE    | OPEN   | NONE      | false | DELETED  | CONTINUES | true  | CONTINUE
            erased there            | LIVE    | OPEN   | NONE      | true  | DELETED  | CONTINUES | false | CONTINUE
            undeleted               | DELETED | CLOSED | NONE      | false | OPEN     | CONTINUES | true  | CONTINUE
            reinit of the last copy | LIVE    | OPEN   | DISCARDED | false | DELETED  | CONTINUES | false | CONTINUE
            new                     | NONE    | NONE   | NONE      | false | OPEN     | CONTINUES | true  | COPY
            new and deleted         | NONE    | NONE   | NONE      | false | DELETED  | CONTINUES | true  | COPY
            half copied             | NONE    | BEGUN  | LEFT_OUT  | false | OPEN     | CONTINUES | true  | COPY
            just discarded          | NONE    | NONE   | DISCARDED | false | OPEN     | CONTINUES | true  | COPY
            half copied, swept      | NONE    | OPEN   | LEFT_OUT  | false | OPEN     | SWEPT     | true  | COPY_ANEW
            half copied, reinit     | NONE    | BEGUN  | DISCARDED | false | OPEN     | CONTINUES | true  | COPY_ANEW
            half removed            | NONE    | CLOSED | NONE      | false | OPEN     | CONTINUES | true  | COPY_ANEW
            only a name is left     | DELETED | NONE   | NONE      | false | OPEN     | CONTINUES | true  | COPY_ANEW
            reinit                  | LIVE    | OPEN   | DISCARDED | false | OPEN     | CONTINUES | true  | COPY_ANEW
            rescued                 | LIVE    | OPEN   | NONE      | true  | OPEN     | FORKED    | true  | COPY_ANEW
            begun, erased there     | NONE    | BEGUN  | NONE      | false | DELETED  | CONTINUES | false | ERASE
            half copied, erased     | NONE    | OPEN   | LEFT_OUT  | false | DELETED  | CONTINUES | false | ERASE
            reinit, forked, erased  | LIVE    | OPEN   | DISCARDED | false | DELETED  | FORKED    | false | ERASE
            a log without a name    | NONE    | OPEN   | NONE      | false | DELETED  | CONTINUES | false | SKIP
            erased at both          | DELETED | NONE   | NONE      | false | DELETED  | CONTINUES | false | SKIP
            deleted, forked, erased | DELETED | CLOSED | NONE      | false | DELETED  | FORKED    | false | SKIP
            it has no name yet      | NONE    | NONE   | NONE      | false | ARRIVING | CONTINUES | false | SKIP
            being unpacked          | LIVE    | OPEN   | NONE      | false | ARRIVING | FORKED    | false | LEAVE_OUT_REPLACED
            restored there          | LIVE    | OPEN   | NONE      | false | OPEN     | FORKED    | true  | LEAVE_OUT_FORKED
            deleted, then unpacked  | DELETED | CLOSED | LEFT_OUT  | false | OPEN     | FORKED    | true  | LEAVE_OUT_FORKED
            away for too long       | LIVE    | OPEN   | NONE      | false | OPEN     | SWEPT     | true  | LEAVE_OUT_SWEPT
            """;

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = CASES)
    void decides(
            String story,
            Verdict.Name name,
            Verdict.Log log,
            Verdict.Mark mark,
            boolean isExpendable,
            Primary.Standing standing,
            ShippedLog.Relation relation,
            boolean hasRecord,
            Verdict expected) {
        var here = new Verdict.Here(name, log, mark, isExpendable);
        assertEquals(
                expected,
                Verdict.of(here, new Verdict.There(standing, relation, hasRecord)),
                story);
    }

    @ParameterizedTest
    @CsvSource({
        "LIVE,OPEN,NONE",
        "LIVE,OPEN,LEFT_OUT",
        "DELETED,CLOSED,NONE",
        "DELETED,CLOSED,LEFT_OUT"
    })
    void noAnswerOfThePrimaryDeletesMail(Verdict.Name name, Verdict.Log log, Verdict.Mark mark) {
        var here = new Verdict.Here(name, log, mark, false);
        for (Primary.Standing standing : Primary.Standing.values()) {
            for (ShippedLog.Relation relation : ShippedLog.Relation.values()) {
                for (boolean hasRecord : List.of(false, true)) {
                    var there = new Verdict.There(standing, relation, hasRecord);
                    assertFalse(Verdict.of(here, there).deletesCopy(), there::toString);
                }
            }
        }
    }
}
