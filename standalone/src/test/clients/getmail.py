#!/usr/bin/env python3
"""getmail: downloads new mail to a Maildir, moves or deletes it on the server, and waits for more in IDLE."""

from judge import LATE, MAILS, Maildir, Trial, same, same_except, true, wait_until
from judge.getmail import destination

ADDED = ["Return-Path", "X-getmail-retrieved-from-mailbox"]
WRITTEN = [mail.rewritten() for mail in MAILS]


def configure(trial, folder, mailbox, options):
    server = trial.server
    return trial.write(
        f"{folder}/getmailrc",
        f"""
        [retriever]
        type = SimpleIMAPSSLRetriever
        server = {server.host}
        port = {server.tls_port}
        username = {server.user}
        password = {server.password}
        ca_certs = {server.certificate}
        mailboxes = ("{mailbox}",)
        {options}
        """
        + destination(Maildir(trial.scratch / "near")),
    )


with Trial("getmail") as trial:
    observer = trial.begin("getmail", "--version")
    observer.create("", "in", "done")
    near = Maildir(trial.scratch / "near").make()
    plain = configure(trial, "keep", observer.path("in"), "")
    moving = configure(trial, "move", observer.path("in"), f'move_on_delete = "{observer.path("done")}"')

    def getmail(config, *arguments):
        trial.run("getmail", "--getmaildir", config.parent, *arguments)

    with trial.step("log in, fetch"):
        observer.append("in", *MAILS)
        getmail(plain)
        same_except(ADDED, WRITTEN, near.messages(), "the Maildir")

    with trial.step("fetch only new mail"):
        observer.append("in", LATE)
        getmail(plain)
        same_except(ADDED, [*WRITTEN, LATE], near.messages(), "the Maildir")

    with trial.step("move"):
        getmail(moving, "--delete", "--all")
        same([], observer.messages("in"), "the mailbox")
        moved = [message.octets for message in observer.messages("done")]
        same([mail.octets for mail in [*MAILS, LATE]], moved, "the mailbox done")

    with trial.step("delete"):
        observer.append("in", *MAILS)
        getmail(plain, "--delete")
        same([], observer.messages("in"), "the mailbox")
        true(len(near.messages()) == 3 * len(MAILS) + 2, f"{len(near.messages())} messages in the Maildir")

    with trial.step("IDLE"):
        near.remove(lambda message: True)
        trial.start("getmail", "--getmaildir", plain.parent, "--idle", observer.path("in"))
        trial.await_output(" 0 messages")
        observer.append("in", LATE)
        wait_until(near.messages, "the message arrives")
        same_except(ADDED, [LATE], near.messages(), "the Maildir")
