"""jmapc lists, reads, flags and answers the message in INBOX. Arguments: host, user, password."""

import sys

from jmapc import Client, Email, EmailAddress, EmailBodyPart, EmailBodyValue, EmailQueryFilterCondition, EmailSubmission, Ref, methods


def answer(client: Client) -> None:
    mailboxes = {it.role: it.id for it in client.request(methods.MailboxGet(ids=None), raise_errors=True).data}
    identity = client.request(methods.IdentityGet(), raise_errors=True).data[0]
    query = methods.EmailQuery(filter=EmailQueryFilterCondition(in_mailbox=mailboxes["inbox"]))
    _, got = client.request([query, methods.EmailGet(ids=Ref("/ids"), fetch_text_body_values=True)], raise_errors=True)
    email = got.response.data[0]
    reply = Email(
        mailbox_ids={mailboxes["drafts"]: True},
        mail_from=[EmailAddress(email=identity.email)],
        to=email.mail_from,
        text_body=[EmailBodyPart(part_id="a", type="text/plain")],
        body_values={"a": EmailBodyValue(value="You wrote: " + email.body_values[email.text_body[0].part_id].value)},
    )
    change = methods.EmailSet(create={"reply": reply}, update={email.id: {"keywords/$flagged": True}})
    submission = methods.EmailSubmissionSet(
        create={"a": EmailSubmission(email_id="#reply", identity_id=identity.id)},
        on_success_update_email={"#a": {"mailboxIds": {mailboxes["sent"]: True}}},
    )
    for it in client.request([change, submission], raise_errors=True):
        assert not it.response.not_created, it


answer(Client.create_with_password(*sys.argv[1:]))
