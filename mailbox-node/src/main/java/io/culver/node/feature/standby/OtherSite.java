package io.culver.node.feature.standby;

import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.feature.standby.link.Invitation;
import io.culver.node.frame.api.Caller;
import io.culver.node.frame.api.StoredFile;
import io.culver.node.frame.api.WrongUsage;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/** The arguments by which a command names another site. */
final class OtherSite {
    private static final int FILE_OCTETS = 64 * 1024;

    private OtherSite() {}

    static void requireAddress(String address) {
        if (!address.matches("([A-Za-z0-9.-]+|\\[[0-9A-Fa-f:.]+]):[0-9]{1,5}")
                || Integer.parseInt(address.substring(address.lastIndexOf(':') + 1)) > 0xFFFF) {
            throw new WrongUsage("Give the address as HOST:PORT, such as south.example.org:7443");
        }
    }

    static void requireOperator(Caller caller) {
        if (!caller.isOperator()) {
            throw new MailException(
                    MailError.PERMISSION_DENIED, "Run this command on a machine of the site");
        }
    }

    static Invitation read(StandbyTopic topic, StoredFile invitation) {
        try (InputStream in = topic.others().transfers().files().open(invitation)) {
            return Invitation.parse(
                    new String(in.readNBytes(FILE_OCTETS), StandardCharsets.ISO_8859_1));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
