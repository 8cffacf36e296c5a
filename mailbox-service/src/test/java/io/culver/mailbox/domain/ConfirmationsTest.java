package io.culver.mailbox.domain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.culver.mailbox.limits.MailboxLimits;
import io.culver.model.MailError;
import io.culver.model.MailException;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ConfirmationsTest {
    @Test
    void theMostFillOneAnnotation() {
        Confirmations most =
                Confirmations.none(AccountState.EMPTY, true)
                        .plus(
                                LongStream.range(0, Confirmations.MAX)
                                        .mapToObj(Confirmable::new)
                                        .toList());
        var request = (Request.SetMetadata) most.request();
        assertEquals(
                List.of(MailboxLimits.ANNOTATION_OCTETS),
                request.values().values().stream().map(it -> it.orElseThrow().size()).toList());

        var refusal =
                assertThrows(MailException.class, () -> most.plus(List.of(new Confirmable(-1))));
        assertEquals(MailError.LIMIT, refusal.error());
    }
}
