package io.culver.node.feature.standby.rescue;

import io.culver.accounts.directory.Groups;
import io.culver.accounts.store.SharingRecords;
import io.culver.model.AccountId;
import io.culver.model.GroupName;
import io.culver.model.Octets;
import io.culver.node.feature.standby.follower.StandbyNode;
import io.culver.node.feature.standby.link.LinkFailure;
import io.culver.node.feature.standby.link.Primary;
import io.culver.node.feature.standby.link.RecordKey;
import io.culver.node.feature.standby.link.Survey;
import io.culver.node.feature.standby.store.LaterChanges;
import io.culver.node.feature.standby.store.SiteStore;
import io.culver.node.frame.api.RecordJson;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * What all steps of one rescue need.
 *
 * @param term that the forced promotion began
 */
record Rescue(RescueParts parts, Primary former, int term, boolean isPreview) {
    StandbyNode node() {
        return parts.node();
    }

    SiteStore here() {
        return node().here();
    }

    Groups groups() {
        return node().core().users().groups();
    }

    /** To be read after the values that it explains, as a note follows its change. */
    Set<String> changedHere(AccountId id) {
        return here().later().since(term, id);
    }

    /**
     * Those of {@link #changedHere} that prevail over the former primary's. What came from a site
     * that was lost before that one does not, if that one has noted a change of its own.
     */
    Set<String> prevailingHere(AccountId id) {
        Set<String> parts = new HashSet<>(changedHere(id));
        here().later()
                .byRescuesBefore(term, id)
                .forEach((note, earlier) -> {
                    if (isNotedThere(note, earlier)) {
                        parts.remove(note.name());
                    }
                });
        return parts;
    }

    private boolean isNotedThere(RecordKey note, int since) {
        return survey(List.of(note))
                .flatMap(List::stream)
                .flatMap(it -> it.row().stream())
                .map(Octets::utf8)
                .anyMatch(it -> RecordJson.readResult(LaterChanges.Note.class, it).term() >= since);
    }

    /** Calls as the stream is read. A short answer must not pass for the absence of the rest. */
    Stream<List<Survey.Found>> survey(Collection<RecordKey> keys) {
        return keys.stream()
                .gather(Gatherers.windowFixed(RescueLimits.SURVEYED))
                .map(some -> {
                    List<Survey.Found> found = former.survey(some).found();
                    if (!found.stream().map(Survey.Found::key).toList().equals(some)) {
                        throw new LinkFailure(
                                "The other site has not answered for all that was requested");
                    }
                    return found;
                });
    }

    /** In which of these groups each user is at the former primary. */
    Map<AccountId, Set<GroupName>> groupsThere(Set<AccountId> users, Set<GroupName> groups) {
        Map<RecordKey, Map.Entry<AccountId, GroupName>> rows = new LinkedHashMap<>();
        for (AccountId user : users) {
            for (GroupName group : groups) {
                rows.put(
                        RecordKey.ofShare(Groups.groupsOf(user), SharingRecords.group(group)),
                        Map.entry(user, group));
            }
        }
        return survey(rows.keySet())
                .flatMap(List::stream)
                .filter(it -> it.row().isPresent())
                .map(it -> Objects.requireNonNull(rows.get(it.key())))
                .collect(
                        Collectors.groupingBy(
                                Map.Entry::getKey,
                                Collectors.mapping(Map.Entry::getValue, Collectors.toSet())));
    }
}
