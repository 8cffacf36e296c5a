package io.culver.mailbox.store;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.model.AccountId;
import io.culver.model.Octets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The contract of {@link UidlPages}. */
public abstract class UidlPagesContract {
    private final AccountId account = new AccountId(UUID.randomUUID());

    protected abstract UidlPages pages();

    private List<UidlPages.Page> all(AccountId of) {
        List<UidlPages.Page> all = new ArrayList<>();
        UidlPages.forEach(pages(), of, all::add);
        return all;
    }

    private static UidlPages.Page page(int number, int octets) {
        return new UidlPages.Page(number, Octets.wrap(new byte[octets]));
    }

    @Test
    void returnsTheLastValuesInTheOrderOfTheirNumbers() {
        List<UidlPages.Page> expected =
                IntStream.range(0, 2 * UidlPages.PER_READ)
                        .mapToObj(it -> page(it * 250_000, it * 1_300))
                        .toList();
        pages().put(account, page(0, 7));
        expected.reversed().forEach(it -> pages().put(account, it));

        assertEquals(expected, all(account));
        assertEquals(expected.subList(1, 1 + UidlPages.PER_READ), pages().list(account, 1));
    }

    @Test
    void deletesThePagesOfOneAccount() {
        var other = new AccountId(UUID.randomUUID());
        IntStream.rangeClosed(0, UidlPages.PER_READ)
                .forEach(it -> pages().put(account, page(it, 1)));
        pages().put(other, page(3, 1));

        pages().deleteAll(account);

        assertEquals(List.of(), all(account));
        assertEquals(List.of(page(3, 1)), all(other));
    }
}
