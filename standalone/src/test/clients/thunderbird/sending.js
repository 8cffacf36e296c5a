// Sending in Thunderbird. Marionette loads this after session.js.

const { MailServices: mail } = ChromeUtils.importESModule('resource:///modules/MailServices.sys.mjs');

/** Begins to send a message to the user's own address, over TLS. Without a password, it logs in with a token. */
session.send = ({ host, user, password }, port, certificate, title) => {
    const known = Cc['@mozilla.org/security/x509certdb;1'].getService(Ci.nsIX509CertDB);
    const trusted = Cc['@mozilla.org/security/certoverride;1'].getService(Ci.nsICertOverrideService);
    trusted.rememberValidityOverride(host, port, {}, known.constructX509FromBase64(certificate.replace(/-----.*-----|\s/g, '')), true);

    const outgoing = mail.outgoingServer.createServer('smtp');
    Object.assign(outgoing.QueryInterface(Ci.nsISmtpServer), { hostname: host, port });
    outgoing.username = user;
    outgoing.socketType = Ci.nsMsgSocketType.alwaysSTARTTLS;
    outgoing.authMethod = password ? Ci.nsMsgAuthMethod.passwordCleartext : Ci.nsMsgAuthMethod.OAuth2;
    outgoing.password = password;

    const identity = Object.assign(mail.accounts.createIdentity(), { email: user, smtpServerKey: outgoing.key, doFcc: false });
    const account = mail.accounts.accounts[0] ?? mail.accounts.createLocalMailAccount();
    account.addIdentity(identity);

    const parameters = Cc['@mozilla.org/messengercompose/composeparams;1'].createInstance(Ci.nsIMsgComposeParams);
    parameters.composeFields = Cc['@mozilla.org/messengercompose/composefields;1'].createInstance(Ci.nsIMsgCompFields);
    Object.assign(parameters.composeFields, { from: user, to: user, subject: title, body: 'Hello' });
    parameters.format = Ci.nsIMsgCompFormat.PlainText;
    parameters.identity = identity;
    mail.compose.initCompose(parameters).sendMsg(Ci.nsIMsgSend.nsMsgDeliverNow, identity, account.key, null, null);
};
