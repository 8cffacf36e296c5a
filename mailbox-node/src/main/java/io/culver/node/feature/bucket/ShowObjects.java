package io.culver.node.feature.bucket;

import io.culver.mailbox.limits.ObjectLimits;
import io.culver.model.LoginName;
import io.culver.node.feature.bucket.domain.Installation;
import io.culver.node.feature.bucket.move.LocationCounts;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import java.util.List;
import java.util.Optional;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;

/** Estimates the sums if there are more accounts than it reads. */
@Description(
        name = "objects status",
        audit = "show-objects",
        right = Right.SYSTEM,
        reads = true,
        takesLong = true,
        text = {
            "Checks the buckets, and shows where the mail is.",
            "The exit code is 1 if moving is paused by a fault, or parcels are lost."
        })
public record ShowObjects(
        @Argument(label = "NAME", text = "Login names of accounts (default: all).")
                List<LoginName> accounts,
        @Argument(
                        option = "--keys",
                        text =
                                "Counts all accounts whose mail needs an older key. The exit code is 1 if there are any.")
                boolean keys)
        implements Operation<BucketTopic, ShowObjects.Shown> {
    private static final double MEBIBYTE = 1 << 20;

    /**
     * The state of the buckets, and where the mail is.
     *
     * @param trouble why moving is paused
     * @param keepsRows why rows are not deleted
     * @param counted how many of the accounts were read
     * @param objects of parcels, in each bucket
     * @param octets their size
     * @param lost parcels that a bucket lacks
     * @param warnings of buckets that can be used
     * @param slim the messages whose whole headers are in the bucket only, if there are any
     */
    public record Shown(
            List<String> buckets,
            Optional<String> trouble,
            Installation.Direction direction,
            Optional<String> keepsRows,
            long accounts,
            long counted,
            List<Mail> mail,
            long objects,
            long octets,
            long lost,
            List<String> warnings,
            Optional<Long> slim,
            Optional<Long> underOlderKeys) {}

    /** The messages in one place, and their size before compression. */
    public record Mail(LocationCounts.Place place, long messages, long octets) {}

    @Override
    public Shown run(Call<BucketTopic> on) {
        ObjectCommands.State state =
                on.topic().commands().status(accounts.stream().map(on.accounts()::find).toList());
        LocationCounts locationCounts = state.locationCounts();
        boolean isSample = state.accounts() > ObjectLimits.STATUS_ACCOUNTS;
        double scale =
                isSample ? (double) state.accounts() / Math.max(1, locationCounts.accounts()) : 1;
        LongUnaryOperator all = it -> Math.round((double) it * scale);
        List<Mail> mail =
                Stream.of(LocationCounts.Place.values())
                        .map(it ->
                                new Mail(
                                        it,
                                        all.applyAsLong(locationCounts.in(it).messages()),
                                        all.applyAsLong(locationCounts.in(it).octets())))
                        .toList();
        return new Shown(
                state.buckets(),
                state.trouble(),
                state.direction(),
                state.keepsRows(),
                isSample ? state.accounts() : locationCounts.accounts(),
                locationCounts.accounts(),
                mail,
                all.applyAsLong(locationCounts.objects()),
                all.applyAsLong(locationCounts.octets()),
                locationCounts.doubted(),
                state.warnings(),
                Optional.of(all.applyAsLong(locationCounts.slim())).filter(it -> it > 0),
                keys ? Optional.of(on.topic().commands().countUnderOlderKeys()) : Optional.empty());
    }

    @Override
    public void print(Shown result, Output out) {
        result.buckets().forEach(it -> out.line("bucket: %s", it));
        out.line(
                "moving: %s",
                switch (result.direction()) {
                    case TO_BUCKETS -> result.trouble().isPresent() ? "paused" : "on";
                    case RETURNING -> "off; a return has not ended";
                    case RETURNED -> "off; all mail was returned";
                });
        out.line(
                "rows: %s",
                result.keepsRows().map(it -> "kept, as " + it).orElse("deleted after moving"));
        out.line(
                "accounts: %d%s",
                result.accounts(),
                result.counted() < result.accounts()
                        ? "; the rest is estimated from " + result.counted()
                        : "");
        result.mail()
                .forEach(it ->
                        out.line(
                                "%s: %d messages, %.1f MiB",
                                text(it.place()), it.messages(), (double) it.octets() / MEBIBYTE));
        result.slim().ifPresent(it -> out.line("with slim metas: %d messages", it));
        out.line(
                "parcels: %d objects, %.1f MiB",
                result.objects(), (double) result.octets() / MEBIBYTE);
        result.warnings().forEach(it -> out.line("warning: %s", it));
        result.underOlderKeys().ifPresent(it -> out.line("accounts under older keys: %d", it));
        if (result.underOlderKeys().orElse(0L) > 0) {
            out.failure("keep the older keys; 'culver objects move' seals these accounts anew");
        }
        result.trouble().ifPresent(out::failure);
        if (result.lost() > 0) {
            out.failure(
                    result.lost()
                            + " parcels are lost or damaged in a bucket; 'culver objects move' writes those again that have another copy");
        }
    }

    private static String text(LocationCounts.Place place) {
        return switch (place) {
            case STORE -> "in the store only";
            case UNCHECKED -> "written, not read back yet";
            case BOTH -> "in the store and the bucket";
            case BUCKET -> "in the bucket only";
        };
    }
}
