package io.culver.node.feature.standby.rescue;

import io.culver.model.LoginName;
import io.culver.node.feature.standby.follower.StandbyNode;
import io.culver.node.feature.standby.link.FormerPrimary;
import io.culver.node.feature.standby.link.SiteLimits;
import io.culver.node.feature.standby.store.SiteSections;
import io.culver.node.frame.api.RecordJson;
import io.culver.node.frame.api.Table;
import io.culver.node.frame.walk.AllAccounts;
import io.culver.node.frame.walk.SliceRange;
import io.culver.node.frame.walk.job.News;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;

/**
 * Leads the rescue from one former primary, which is fenced. It resumes where an earlier one was
 * interrupted. For one use.
 */
public final class SiteRescue {
    /** Runs {@link RangeRescue#job} as {@link AllAccounts#walkSlices} does. */
    public interface Walk {
        void run(Function<SliceRange, String> argument, int from, SliceRange.Listener listener);
    }

    /**
     * What a rescue has done.
     *
     * @param failed zero if all is rescued
     * @param isResumed whether an interrupted run has done a part, which these sums lack
     */
    public record Sums(long messages, long failed, List<Rescued> outcomes, boolean isResumed) {}

    /**
     * The first slice that is not done. Its fields are stored.
     *
     * @param rescue names the former primary and this site's promotion: another one may have lost
     *     what was done
     */
    public record Position(String rescue, Stage stage, int slice) {}

    private static final String ROW = "rescue";

    private final StandbyNode node;
    private final FormerPrimary former;
    private final boolean isPreview;
    private final Consumer<String> commands;
    private final LongConsumer progress;
    private final String id;
    private final NamedOutcomes outcomes = new NamedOutcomes();
    private final List<String> lastCommands = new ArrayList<>();
    private long messages;
    private long failed;

    /**
     * Prepares it.
     *
     * @param commands gets the lines that repeat the other lost changes
     * @param progress gets the number of messages now and then, and throws to end the rescue
     */
    public SiteRescue(
            StandbyNode node,
            FormerPrimary former,
            boolean isPreview,
            Consumer<String> commands,
            LongConsumer progress) {
        this.node = node;
        this.former = former;
        this.isPreview = isPreview;
        this.commands = commands;
        this.progress = progress;
        id = former.site() + " " + former.term() + " " + node.here().site().known().term();
    }

    public Sums run(Walk walk, Optional<LoginName> by) {
        Instant heard = node.former(former.site()).survey(List.of()).heard();
        boolean isCertain = isCertain(heard);
        Optional<Position> interrupted =
                positions().findIfSound(ROW).filter(it -> it.rescue.equals(id) && !isPreview);
        Position from = interrupted.orElse(new Position(id, Stage.REVOCATIONS, 0));
        store(from);
        for (Stage stage : EnumSet.range(from.stage, Stage.COMMANDS)) {
            Function<SliceRange, RangeRescue.Order> order =
                    range ->
                            new RangeRescue.Order(
                                    former.site(),
                                    former.term(),
                                    isCertain,
                                    isPreview,
                                    by,
                                    stage,
                                    range);
            walk.run(
                    order.andThen(RecordJson::write),
                    stage == from.stage ? from.slice : 0,
                    new Reports(stage));
        }
        lastCommands.forEach(commands);
        if (!isPreview) {
            positions().delete(ROW);
        }
        return new Sums(
                messages,
                failed,
                outcomes.take().stream().map(RangeRescue.Outcome::rescued).toList(),
                interrupted.isPresent());
    }

    private void store(Position next) {
        if (!isPreview) {
            positions().deleteIfDamaged(ROW);
            positions().put(ROW, next);
        }
    }

    /**
     * Both sites must have had the same records, all changes here must have notes, and the former
     * primary must not be an older backup of itself.
     */
    private boolean isCertain(Instant heard) {
        if (!node.here().later().areComplete(former) || former.complete().isEmpty()) {
            return false;
        }
        Instant earliest = former.complete().get().minus(SiteLimits.CLOCKS);
        return !earliest.isAfter(heard);
    }

    private Table<Position> positions() {
        return new Table<>(node.rows().registry(), SiteSections.RESCUE.at(), Position.class);
    }

    private final class Reports implements SliceRange.Listener {
        private final Stage stage;

        Reports(Stage stage) {
            this.stage = stage;
        }

        @Override
        public void news(News news) {
            news.note()
                    .map(it -> RecordJson.readResult(RangeRescue.Report.class, it))
                    .ifPresent(this::add);
            progress.accept(messages);
        }

        private void add(RangeRescue.Report report) {
            messages += report.messages();
            // Two stages can fail at the same damage.
            long repeated =
                    report.outcomes().stream()
                            .filter(it -> it.rescued().failure().isPresent())
                            .filter(it -> outcomes.hasFailed(it.key()))
                            .count();
            failed += report.failed() - repeated;
            report.outcomes().forEach(it -> outcomes.add(it.key(), it.rescued()));
            report.commands().forEach(commands);
            lastCommands.addAll(report.lastCommands());
        }

        @Override
        public void ended(SliceRange range) {
            if (failed == 0 && stage != Stage.COMMANDS) {
                store(new Position(id, stage, range.end()));
            }
        }
    }
}
