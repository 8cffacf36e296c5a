package io.culver.node.site;

import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Release;
import io.culver.node.api.Argument;
import io.culver.node.api.Audit;
import io.culver.node.api.Call;
import io.culver.node.api.Description;
import io.culver.node.api.Operation;
import io.culver.node.api.Output;
import io.culver.node.api.Right;
import io.culver.node.api.StoredFile;
import io.culver.node.api.StoredFiles;
import io.culver.node.api.WrongUsage;
import io.culver.node.site.link.Invitation;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/** Only the operator may make a store call another site. */
@Description(
        name = "site follow",
        right = Right.SYSTEM,
        needs = Release.V0_4,
        takesLong = true,
        atStandby = true,
        text = {
            "Makes this site a standby: it copies everything, and then follows.",
            "Its store must be empty, or that of the former primary. Run it again if the address changes."
        })
public record FollowSite(
        @Argument(label = "HOST:PORT", text = "The primary's port for its standby.") String address,
        @Argument(option = "--invitation", label = "FILE", text = "What 'site add' has printed.")
                StoredFile invitation)
        implements Operation<SiteTopic, Operation.Done> {
    private static final int FILE_OCTETS = 64 * 1024;

    public FollowSite {
        if (!address.matches("([A-Za-z0-9.-]+|\\[[0-9A-Fa-f:.]+]):[0-9]{1,5}")
                || Integer.parseInt(address.substring(address.lastIndexOf(':') + 1)) > 0xFFFF) {
            throw new WrongUsage("Give the address as HOST:PORT, such as mail.example.org:7443");
        }
    }

    @Override
    public Audit audit() {
        return Audit.of("follow-site");
    }

    @Override
    public Operation.Done run(Call<SiteTopic> on) {
        if (!on.caller().isOperator()) {
            throw new MailException(
                    MailError.PERMISSION_DENIED, "Run this command on a machine of the site");
        }
        Invitation read = read(on.topic().others().transfers().files());
        return SiteTopic.calling(() -> {
            on.topic().standby().follow(address, read);
            return new Operation.Done();
        });
    }

    private Invitation read(StoredFiles files) {
        try (InputStream in = files.open(invitation)) {
            return Invitation.parse(
                    new String(in.readNBytes(FILE_OCTETS), StandardCharsets.ISO_8859_1));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void print(Operation.Done result, Output out) {
        out.line("this site follows %s; 'culver site status' shows how far it is", address);
    }
}
