package io.culver.standalone.server;

import io.culver.imap.ImapFrontend;
import io.culver.imap.pop3.Pop3Config;
import io.culver.model.Flag;
import io.culver.model.UidlFormat;
import io.culver.standalone.config.ConfigurationException;
import io.culver.standalone.config.Pop3Settings;
import io.culver.standalone.config.Settings;
import java.net.InetSocketAddress;
import java.util.Optional;

/**
 * Where a front end serves POP3.
 *
 * @param tlsAddress empty without a certificate
 */
public record Pop3Ports(InetSocketAddress address, Optional<InetSocketAddress> tlsAddress) {
    static Pop3Ports listen(ImapFrontend frontend, Settings settings) {
        Pop3Settings pop3 = settings.pop3();
        var config =
                new Pop3Config(
                        format(pop3.uidlFormat()), keyword(pop3.hideKeyword()), pop3.markSeen());
        String host = settings.imap().address();
        InetSocketAddress plain = Addresses.of("culver.pop3", host, pop3.port());
        InetSocketAddress tls = Addresses.of("culver.pop3", host, pop3.tlsPort());
        return new Pop3Ports(
                frontend.servePop3(plain, false, config),
                frontend.certificates().map(_ -> frontend.servePop3(tls, true, config)));
    }

    private static UidlFormat format(String text) {
        return ConfigurationException.check(
                "culver.pop3.uidl-format is " + text, () -> UidlFormat.parse(text));
    }

    private static Optional<Flag> keyword(String text) {
        String refusal =
                "culver.pop3.hide-keyword is " + text + ": give a keyword, such as $POP3Deleted";
        if (text.startsWith("\\")) {
            throw new ConfigurationException(refusal);
        }
        try {
            return text.isEmpty() ? Optional.empty() : Optional.of(Flag.of(text));
        } catch (IllegalArgumentException wrong) {
            throw new ConfigurationException(refusal, wrong);
        }
    }
}
