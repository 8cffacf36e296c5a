package io.culver.jmap.mail;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.culver.imap.store.AccountEmails;
import io.culver.jmap.core.MethodError;
import io.culver.model.EmailId;
import io.culver.model.ModSeq;
import io.culver.model.email.EmailQuery;
import io.culver.model.email.EmailState;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Mail arrives between the list and the read, and the read is answered from the later state. */
class AllEmailsTest {
    private final List<EmailId> emails = new ArrayList<>(List.of(new EmailId(1)));
    private int reads;

    @ParameterizedTest
    @ValueSource(ints = {0, 1, AllEmails.ATTEMPTS - 1})
    void hasEachEmailOfTheStateThatTheClientGets(int arrivals) {
        List<EmailId> read = readDuring(arrivals);

        assertEquals(emails, read);
        assertEquals(arrivals + 1, reads);
    }

    @Test
    void refusesRatherThanLeavingOutAnEmail() {
        MethodError error = assertThrows(MethodError.class, () -> readDuring(AllEmails.ATTEMPTS));

        assertEquals("The account kept changing while it was read", error.getMessage());
    }

    private List<EmailId> readDuring(int arrivals) {
        Object account =
                Proxy.newProxyInstance(
                        Thread.currentThread().getContextClassLoader(),
                        new Class<?>[] {AccountEmails.class},
                        (_, method, _) -> answer(method.getName()));
        return AllEmails.read((AccountEmails) account, false, ids -> read(ids, arrivals));
    }

    private List<EmailId> read(List<EmailId> ids, int arrivals) {
        reads++;
        if (reads <= arrivals) {
            emails.add(new EmailId(emails.size() + 1L));
        }
        return ids;
    }

    private Object answer(String method) {
        return switch (method) {
            case "state" -> new EmailState(new ModSeq(emails.size()), 0);
            case "query" -> new EmailQuery.Page(0, emails.size(), List.copyOf(emails));
            default -> throw new UnsupportedOperationException(method);
        };
    }
}
