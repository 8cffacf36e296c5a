package io.culver.standalone.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.StringReader;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.api.Test;
import org.xml.sax.InputSource;
import tools.jackson.databind.JsonNode;

/** Autoconfig, Autodiscover, the Apple profile and the DNS records. */
class ProgramSetupTest extends JmapFixture {
    @Override
    Map<String, Object> settings(Path data) {
        return Map.of(
                "culver.setup.imap",
                "imaps://imap.{domain}",
                "culver.setup.submission",
                "smtp://out.example.net",
                "culver.console.address",
                "https://mail.example.net");
    }

    private ServedApi.Answer get(String path) {
        return api.send(HttpRequest.newBuilder(api.uri(path)));
    }

    private ServedApi.Answer discover(String before, String address) {
        String xml =
                before
                        + "<Autodiscover><Request><EMailAddress>"
                        + address
                        + "</EMailAddress></Request></Autodiscover>";
        return api.send(
                HttpRequest.newBuilder(api.uri("/Autodiscover/Autodiscover.xml"))
                        .POST(HttpRequest.BodyPublishers.ofString(xml)));
    }

    private static String at(String path, ServedApi.Answer answer) throws XPathExpressionException {
        String plain = answer.body().replaceAll(" xmlns=\"[^\"]*\"|<!DOCTYPE[^>]*>", "");
        return XPathFactory.newInstance()
                .newXPath()
                .evaluate(
                        "normalize-space(" + path + ")", new InputSource(new StringReader(plain)));
    }

    @Test
    void thunderbirdGetsTheSameForAnyAddress() throws XPathExpressionException {
        ServedApi.Answer answer = get("/mail/config-v1.1.xml?emailaddress=" + ada.name());
        assertEquals(
                "imap.example.org 993 SSL password-cleartext %EMAILADDRESS%",
                at("//incomingServer", answer));
        assertEquals(
                "out.example.net 587 STARTTLS password-cleartext %EMAILADDRESS%",
                at("//outgoingServer", answer));
        assertEquals(
                answer,
                get(
                        "/.well-known/autoconfig/mail/config-v1.1.xml?emailaddress=nobody@example.org"));
        assertEquals(
                "imap.xn--bcher-kva.example",
                at("//hostname", get("/mail/config-v1.1.xml?emailaddress=a@b%C3%BCcher.example")));
        assertEquals(404, get("/mail/config-v1.1.xml?emailaddress=a@%3Cb%3E").status());
    }

    @Test
    void outlookGetsItsAddressBackAsText() throws XPathExpressionException {
        assertEquals(
                "IMAP imap.example.org 993 a<&b@example.org off off on SSL on",
                at("//Protocol", discover("", "a&lt;&amp;b@example.org")));
    }

    @Test
    void badRequestsAreRefusedWithTheirCause() throws XPathExpressionException {
        assertTrue(
                at("//Message", discover("<!DOCTYPE a [<!ENTITY b 'c'>]>", "&b;@example.org"))
                        .contains("entities"));
        assertEquals("600", at("//ErrorCode", discover("<", "")));
        assertEquals("500", at("//ErrorCode", discover("", "nobody")));
        assertEquals(413, discover(" ".repeat(20_000), "a@example.org").status());
    }

    @Test
    void theConsoleHasTheProfile() throws XPathExpressionException {
        Browser browser = Browser.of(api, ada.name());
        Browser.assertSays(browser.get("/account"), "imap.example.org:993", "iPhone");
        assertEquals(
                ada.name(),
                at(
                        "//key[.='OutgoingMailServerUsername']/following-sibling::*",
                        browser.get("/account/profile")));
    }

    @Test
    void oneCommandPrintsTheRecords() {
        assertEquals(
                List.of(
                        "mail.example.net.",
                        "mail.example.net.",
                        "0 1 443 mail.example.net.",
                        "0 1 993 imap.example.org.",
                        "0 1 587 out.example.net."),
                api.call(root, "domain dns", "domain", "example.org")
                        .ok()
                        .findValuesAsString("value"));
    }

    @Test
    void byTheMxRecordNoDomainNeedsACertificate() {
        JsonNode zone =
                api.call(root, "domain dns", "domain", "example.org", "mx", "mx1.example.net").ok();
        assertEquals(List.of("MX", "SRV", "SRV", "SRV"), zone.findValuesAsString("type"));
        assertEquals(
                "[\"autoconfig.example.net\",\"mail.example.net\"]",
                zone.findPath("certificateNames").toString());
        String query = "?emailaddress=a@example.org";
        assertEquals(get("/mail/config-v1.1.xml" + query), get("/.well-known/mail-v1.xml" + query));
    }
}
