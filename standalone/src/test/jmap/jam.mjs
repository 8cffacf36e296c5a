// jmap-jam lists, reads, flags and answers the message in INBOX. Arguments: host, user, password.
import assert from "node:assert/strict";
import JamClient from "jmap-jam";

const [host, user, password] = process.argv.slice(2);
const jam = new JamClient({
  sessionUrl: `https://${host}/.well-known/jmap`,
  bearerToken: `culver.${Buffer.from(`${user}:${password}`).toString("base64url")}`,
});
const accountId = await jam.getPrimaryAccount();
const [mailboxes] = await jam.api.Mailbox.get({ accountId });
const mailbox = (role) => mailboxes.list.find((it) => it.role === role).id;
const [{ emails }] = await jam.requestMany((it) => {
  const found = it.Email.query({ accountId, filter: { inMailbox: mailbox("inbox") } });
  return { found, emails: it.Email.get({ accountId, ids: found.$ref("/ids"), fetchTextBodyValues: true }) };
});
const [email] = emails.list;
const [identities] = await jam.api.Identity.get({ accountId });
const { blobId } = await jam.uploadBlob(accountId, new Blob(["attached"], { type: "text/plain" }));
const reply = {
  mailboxIds: { [mailbox("drafts")]: true },
  from: [{ email: identities.list[0].email }],
  to: email.from,
  textBody: [{ partId: "a" }],
  bodyValues: { a: { value: `You wrote: ${email.bodyValues[email.textBody[0].partId].value}` } },
  attachments: [{ blobId, name: "a.txt" }],
};
const [changed] = await jam.api.Email.set({ accountId, create: { reply }, update: { [email.id]: { "keywords/$flagged": true } } });
const [sent] = await jam.api.EmailSubmission.set({
  accountId,
  create: { a: { emailId: changed.created.reply.id, identityId: identities.list[0].id } },
  onSuccessUpdateEmail: { "#a": { mailboxIds: { [mailbox("sent")]: true } } },
});
assert.equal(sent.notCreated, null);
