#!/usr/bin/env python3
"""getmail: POP3 over TLS."""

from judge import Maildir, Trial, pop3
from judge.getmail import destination

with Trial("getmail_pop3") as trial:
    inbox = pop3.begin(trial, "getmail", "--version")
    server = trial.server
    near = Maildir(trial.scratch / "near").make()
    retriever = f"""
        [retriever]
        type = SimplePOP3SSLRetriever
        server = {server.host}
        port = {server.pop3_tls_port}
        username = {server.user}
        password = {server.password}
        ca_certs = {server.certificate}
        """
    config = trial.write("state/getmailrc", retriever + destination(near))

    def fetch(deletes: bool) -> None:
        trial.run("getmail", "--getmaildir", config.parent, *(["--delete"] if deletes else []))

    pop3.download(trial, inbox, fetch, near.messages, ["Return-Path"], [mail.rewritten() for mail in pop3.SENT])
