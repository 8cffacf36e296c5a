package io.culver.http.setup;

import io.culver.model.DomainName;
import io.culver.model.MailServers;
import io.culver.model.PublicServer;

/**
 * Thunderbird's format, which many other programs read, too. The program fills in the address.
 * draft-ietf-mailmaint-autoconfig
 */
final class Autoconfig {
    private Autoconfig() {}

    static String of(DomainName domain, MailServers servers) {
        return Xml.DECLARATION
                + """
                <clientConfig version="1.1">
                <emailProvider id="%1$s">
                <domain>%1$s</domain>
                <displayName>%2$s</displayName>
                <displayShortName>%2$s</displayShortName>
                <incomingServer type="imap">
                %3$s</incomingServer>
                <outgoingServer type="smtp">
                %4$s</outgoingServer>
                </emailProvider>
                </clientConfig>
                """
                        .formatted(
                                PublicServer.inDns(domain),
                                Xml.text(domain.value()),
                                server(servers.imap()),
                                server(servers.submission()));
    }

    private static String server(PublicServer it) {
        return """
        <hostname>%s</hostname>
        <port>%s</port>
        <socketType>%s</socketType>
        <authentication>password-cleartext</authentication>
        <username>%%EMAILADDRESS%%</username>
        """
                .formatted(it.host(), it.port(), it.startTls() ? "STARTTLS" : "SSL");
    }
}
