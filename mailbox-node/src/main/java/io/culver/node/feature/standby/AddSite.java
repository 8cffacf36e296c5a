package io.culver.node.feature.standby;

import io.culver.model.Secret;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.api.TextForms;
import io.culver.node.frame.api.WrongUsage;

/** Fails with {@code LIMIT} if the primary has another standby. */
@Description(
        name = "site add",
        audit = "add-site",
        right = Right.SYSTEM,
        takesLong = true,
        atStandby = true,
        text = {
            "Adds a standby, and prints its invitation. Whoever has that can read all mail.",
            "For the same name again, it revokes the earlier invitation and its standby.",
            "At a former primary, the invitation is for 'site rescue'."
        })
public record AddSite(@Argument(label = "NAME", text = "Any name for the standby.") String name)
        implements Operation<StandbyTopic, AddSite.Invited> {
    public AddSite {
        if (!name.matches("[\\p{L}\\p{N}][\\p{L}\\p{N}._-]{0,62}")) {
            throw new WrongUsage("A name has up to 63 letters, digits, dots and hyphens");
        }
    }

    /**
     * It is shown only once.
     *
     * @param forRescue whether this site is a former primary, so that no standby can follow it
     */
    public record Invited(Secret invitation, boolean forRescue) {}

    @Override
    public AddSite.Invited run(Call<StandbyTopic> on) {
        return new Invited(
                on.topic().primary().add(name).text(),
                on.topic().node().here().site().known().role().isReplaced());
    }

    @Override
    public void print(AddSite.Invited result, Output out) {
        out.line("%s", TextForms.format(result.invitation()));
        out.note(
                result.forRescue()
                        ? "this site is a former primary; at the primary, run: culver site rescue --from HOST:PORT --invitation FILE"
                        : "at the standby, run: culver site follow HOST:PORT --invitation FILE");
    }
}
