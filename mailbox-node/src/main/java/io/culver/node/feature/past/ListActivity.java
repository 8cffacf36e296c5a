package io.culver.node.feature.past;

import io.culver.model.LoginName;
import io.culver.node.feature.past.history.DeviceActivity;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Fails with {@code CANNOT} if the past is not kept that long. */
@Description(
        name = "account activity",
        audit = "list-activity",
        right = Right.MAIL,
        reads = true,
        users = true,
        takesLong = true,
        text =
                "Lists the devices that have changed mail, the latest first, with what account undo needs.")
public record ListActivity(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account,
        @Argument(option = "--since", label = "TIME", text = "Only changes from this time on.")
                Optional<Instant> since)
        implements Operation<PastTopic, ListActivity.Activity> {
    /** The devices with the latest changes. */
    public record Activity(List<Device> devices) {}

    /**
     * All sessions with one credential and program. The numbers count a message at each change.
     *
     * @param by of its last change
     * @param sessions the latest ones, the last one first
     * @param mailboxes that it deleted or renamed
     */
    public record Device(
            ChangeAuthor by,
            List<String> sessions,
            Instant firstChange,
            Instant lastChange,
            long appended,
            long copied,
            long moved,
            long flagged,
            long expunged,
            long mailboxes) {
        private static Device of(DeviceActivity.Device it, ChangeAuthor by) {
            return new Device(
                    by,
                    it.sessions(),
                    it.first(),
                    it.last(),
                    it.appended(),
                    it.copied(),
                    it.moved(),
                    it.flagged(),
                    it.expunged(),
                    it.mailboxes());
        }
    }

    @Override
    public Activity run(Call<PastTopic> on) {
        return Replays.of(
                account,
                on,
                id -> {
                    var authors = ChangeAuthor.shownTo(on, id);
                    return new Activity(
                            on.topic().past().activity(id, since).stream()
                                    .map(it -> Device.of(it, authors.apply(it.author())))
                                    .toList());
                });
    }

    @Override
    public void print(Activity activity, Output out) {
        for (Device it : activity.devices()) {
            out.line("%s to %s%s", it.firstChange(), it.lastChange(), it.by().text());
            out.line(
                    "  messages: %d appended, %d copied, %d moved, %d flagged, %d expunged; mailboxes: %d renamed or deleted",
                    it.appended(),
                    it.copied(),
                    it.moved(),
                    it.flagged(),
                    it.expunged(),
                    it.mailboxes());
            out.line("  sessions: %s", String.join(" ", it.sessions()));
        }
    }
}
