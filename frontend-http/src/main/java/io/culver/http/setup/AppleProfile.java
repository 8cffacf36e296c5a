package io.culver.http.setup;

import io.culver.model.MailServers;
import io.culver.model.PublicServer;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

/** A configuration profile for iOS and macOS. It has no password: the device asks for it. */
public final class AppleProfile {
    public static final String TYPE = "application/x-apple-aspen-config";

    private AppleProfile() {}

    public static String of(String address, MailServers servers) {
        return Xml.DECLARATION
                + """
                <!DOCTYPE plist PUBLIC "-//Apple//DTD PLIST 1.0//EN" "http://www.apple.com/DTDs/PropertyList-1.0.dtd">
                <plist version="1.0"><dict>
                %2$s<key>PayloadContent</key><array><dict>
                %3$s<key>EmailAccountType</key><string>EmailTypeIMAP</string>
                <key>EmailAccountDescription</key><string>%1$s</string>
                <key>EmailAddress</key><string>%1$s</string>
                %4$s%5$s<key>OutgoingPasswordSameAsIncomingPassword</key><true/>
                </dict></array>
                </dict></plist>
                """
                        .formatted(
                                Xml.text(address),
                                payload("Configuration", address),
                                payload("com.apple.mail.managed", address),
                                server("Incoming", servers.imap(), address),
                                server("Outgoing", servers.submission(), address));
    }

    /** The ids follow from the address, so that a second download replaces the first. */
    private static String payload(String type, String address) {
        UUID id = UUID.nameUUIDFromBytes((type + " " + address).getBytes(StandardCharsets.UTF_8));
        return """
        <key>PayloadType</key><string>%1$s</string>
        <key>PayloadVersion</key><integer>1</integer>
        <key>PayloadIdentifier</key><string>io.culver.%2$s</string>
        <key>PayloadUUID</key><string>%2$s</string>
        <key>PayloadDisplayName</key><string>%3$s</string>
        """
                .formatted(type, id, Xml.text(address));
    }

    private static String server(String direction, PublicServer it, String address) {
        return """
        <key>%1$sMailServerHostName</key><string>%2$s</string>
        <key>%1$sMailServerPortNumber</key><integer>%3$s</integer>
        <key>%1$sMailServerUseSSL</key><true/>
        <key>%1$sMailServerAuthentication</key><string>EmailAuthPassword</string>
        <key>%1$sMailServerUsername</key><string>%4$s</string>
        """
                .formatted(direction, it.host(), it.port(), Xml.text(address));
    }
}
