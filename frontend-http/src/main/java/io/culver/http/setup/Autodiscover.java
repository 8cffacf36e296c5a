package io.culver.http.setup;

import io.culver.model.MailServers;
import io.culver.model.PublicServer;
import java.io.ByteArrayInputStream;
import java.time.LocalTime;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/** Outlook's request, and the answers to it. [MS-OXDSCLI] §2.2 */
record Autodiscover(String address, String schema) {
    static final int UNKNOWN_ADDRESS = 500;
    static final int INVALID_REQUEST = 600;
    static final int UNKNOWN_SCHEMA = 601;

    private static final String SCHEMAS = "http://schemas.microsoft.com/exchange/autodiscover/";
    private static final String OUTLOOK = SCHEMAS + "outlook/responseschema/2006a";

    static Autodiscover parse(byte[] request) throws XMLStreamException {
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
        XMLStreamReader xml = factory.createXMLStreamReader(new ByteArrayInputStream(request));
        String address = "";
        String schema = OUTLOOK;
        while (xml.hasNext()) {
            if (xml.next() == XMLStreamConstants.DTD) {
                throw new XMLStreamException("A document type with its entities is not accepted");
            }
            String element = xml.isStartElement() ? xml.getLocalName() : "";
            if (element.equalsIgnoreCase("EMailAddress")) {
                address = xml.getElementText().strip();
            } else if (element.equals("AcceptableResponseSchema")) {
                schema = xml.getElementText().strip();
            }
        }
        return new Autodiscover(address, schema);
    }

    /** Phones ask for ActiveSync by another schema. */
    boolean isOfOutlook() {
        return schema.contains("/outlook/responseschema/");
    }

    String answer(MailServers servers) {
        return document(
                """
                <Response xmlns="%s">
                <User><DisplayName>%s</DisplayName></User>
                <Account>
                <AccountType>email</AccountType>
                <Action>settings</Action>
                %s%s</Account>
                </Response>
                """
                        .formatted(
                                OUTLOOK,
                                Xml.text(address),
                                protocol("IMAP", servers.imap()),
                                protocol("SMTP", servers.submission())));
    }

    /** Encryption overrides SSL, and its value TLS means STARTTLS. */
    private String protocol(String type, PublicServer it) {
        return """
        <Protocol>
        <Type>%s</Type>
        <Server>%s</Server>
        <Port>%s</Port>
        <LoginName>%s</LoginName>
        <DomainRequired>off</DomainRequired>
        <SPA>off</SPA>
        <SSL>on</SSL>
        <Encryption>%s</Encryption>
        <AuthRequired>on</AuthRequired>
        %s</Protocol>
        """
                .formatted(
                        type,
                        it.host(),
                        it.port(),
                        Xml.text(address),
                        it.startTls() ? "TLS" : "SSL",
                        type.equals("SMTP") ? "<UsePOPAuth>on</UsePOPAuth>\n" : "");
    }

    static String error(int code, String cause, LocalTime time) {
        return document(
                """
                <Response>
                <Error Time="%s" Id="0"><ErrorCode>%s</ErrorCode><Message>%s</Message><DebugData/></Error>
                </Response>
                """
                        .formatted(time, code, Xml.text(cause)));
    }

    private static String document(String response) {
        return Xml.DECLARATION
                + "<Autodiscover xmlns=\""
                + SCHEMAS
                + "responseschema/2006\">\n"
                + response
                + "</Autodiscover>\n";
    }
}
