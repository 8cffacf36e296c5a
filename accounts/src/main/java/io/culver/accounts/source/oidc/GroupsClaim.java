package io.culver.accounts.source.oidc;

import io.culver.accounts.directory.Groups;
import io.culver.model.GroupName;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The claim with a user's groups. {@link GroupName#UNKNOWN} stands for those that the provider says
 * it has left out. OpenID Connect Core 1.0 §5.6.2
 *
 * @param name of a claim, or a path with dots to a nested one; empty if Culver keeps the groups
 */
record GroupsClaim(String name) {
    private static final Optional<Set<GroupName>> LEFT_OUT = Optional.of(Set.of(GroupName.UNKNOWN));

    /** Whether none of the provider's statements lists all groups. */
    boolean isLacking(List<Map<String, Object>> statements) {
        return !name.isEmpty() && lists(statements).noneMatch(GroupsClaim::isComplete);
    }

    /**
     * The groups of the user, if the provider decides about them. Providers omit the claim for a
     * user without groups, but also for a client that lacks it.
     *
     * @param hasFailed whether a further statement was requested in vain
     */
    Optional<Set<GroupName>> in(List<Map<String, Object>> statements, boolean hasFailed) {
        if (name.isEmpty()) {
            return Optional.empty();
        }
        Set<GroupName> partial = new HashSet<>(hasFailed ? Set.of(GroupName.UNKNOWN) : Set.of());
        lists(statements).forEach(partial::addAll);
        return lists(statements)
                .filter(GroupsClaim::isComplete)
                .findFirst()
                .or(() -> Optional.of(partial.isEmpty() ? Groups.UNSTATED : partial));
    }

    private Stream<Set<GroupName>> lists(List<Map<String, Object>> statements) {
        return statements.stream().flatMap(it -> find(it, name).stream());
    }

    private static boolean isComplete(Set<GroupName> groups) {
        return !groups.contains(GroupName.UNKNOWN);
    }

    /** Empty if the claims are silent about groups. */
    private static Optional<Set<GroupName>> find(Map<?, ?> claims, String path) {
        if (isElsewhere(claims, path)) {
            return LEFT_OUT;
        }
        Optional<Set<GroupName>> found = read(claims.get(path)).or(() -> nested(claims, path));
        // Entra ID sends this in place of the groups where a token must be short.
        boolean hasGroups = ClaimRules.isTrue(claims.get("hasgroups"));
        return hasGroups && found.map(Set::isEmpty).orElse(true) ? LEFT_OUT : found;
    }

    /** Names of claims may have dots themselves, so each dot is tried. */
    private static Optional<Set<GroupName>> nested(Map<?, ?> claims, String path) {
        for (int dot = path.indexOf('.'); dot >= 0; dot = path.indexOf('.', dot + 1)) {
            String outer = path.substring(0, dot);
            if (isElsewhere(claims, outer)) {
                return LEFT_OUT;
            }
            if (claims.get(outer) instanceof Map<?, ?> inner) {
                return find(inner, path.substring(dot + 1));
            }
        }
        return Optional.empty();
    }

    /** Entra ID's documentation also has the form {@code groups:src1}. */
    private static boolean isElsewhere(Map<?, ?> claims, String claim) {
        return (claims.get("_claim_names") instanceof Map<?, ?> names && names.containsKey(claim))
                || claims.containsKey(claim + ":src1");
    }

    /** A value of another form does not say that there are no groups. */
    private static Optional<Set<GroupName>> read(@Nullable Object value) {
        return switch (value) {
            case null -> Optional.empty();
            case String text -> Optional.of(Groups.valid(Stream.of(text.split(" "))));
            case Collection<?> list when list.stream().allMatch(GroupsClaim::isName) ->
                    Optional.of(Groups.valid(list.stream().map(String::valueOf)));
            default -> LEFT_OUT;
        };
    }

    private static boolean isName(@Nullable Object value) {
        return value instanceof String || value instanceof Number;
    }
}
