package io.culver.mailbox.search;

import static io.culver.mailbox.domain.Story.add;
import static io.culver.mailbox.domain.Story.uids;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.mailbox.domain.Story;
import io.culver.model.EmailId;
import io.culver.model.ModSeq;
import io.culver.model.SearchCriteria;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CandidatesTest {
    private final Story story = Story.with("one", "two");

    private Set<EmailId> maybeAddedAfter(ModSeq seq) {
        return Set.copyOf(
                Candidates.of(
                                List.of(story.mailbox("one"), story.mailbox("two")),
                                new SearchCriteria.All())
                        .maybeAddedAfter(seq));
    }

    private List<EmailId> emailsOf(String mailbox) {
        return Candidates.of(List.of(story.mailbox(mailbox)), new SearchCriteria.All()).emails();
    }

    /** A new flag on an old message does not make the message new. */
    @Test
    void findsNewMessagesAmongChangedOnes() {
        story.append("one", 5);
        story.append("two", 3);
        ModSeq indexed = story.state().seq();
        assertEquals(Set.of(), maybeAddedAfter(indexed));

        story.store("one", uids(1, 4), add("\\Seen"));
        assertEquals(Set.of(), maybeAddedAfter(indexed));

        story.append("one", 2);
        story.append("two", 1);
        assertEquals(
                Set.copyOf(
                        Stream.concat(
                                        emailsOf("one").subList(5, 7).stream(),
                                        emailsOf("two").subList(3, 4).stream())
                                .toList()),
                maybeAddedAfter(indexed));
    }

    @Test
    void leavesNoneOutIfAllHaveChanged() {
        story.append("one", 5);
        ModSeq indexed = story.state().seq();
        story.append("one", 1);
        story.store("one", uids(1, 6), add("\\Seen"));

        assertEquals(Set.copyOf(emailsOf("one")), maybeAddedAfter(indexed));
    }
}
