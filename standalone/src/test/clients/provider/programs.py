"""Programs that keep a copy of an account. Each has a switch of its own, which counts what it loads."""

import re
from abc import ABC, abstractmethod
from dataclasses import asdict, replace

from judge import Maildir, Trial, wait_until
from judge.getmail import destination
from judge.thunderbird import Thunderbird, start_screen

from .servers import HOUR, PASSWORD, USER, MailServer
from .switch import Switch

LOADED = re.compile(r"UID fetch (\S+) \(.*BODY", re.IGNORECASE)
"""A command that loads headers or whole messages, with their UIDs."""


class Program(ABC):
    name: str

    def __init__(self, trial: Trial, server: MailServer) -> None:
        self.trial = trial
        self.switch = Switch(self.port(server))
        self.near = trial.scratch / self.name
        self.near.mkdir()

    def port(self, server: MailServer) -> int:
        return server.imap

    @abstractmethod
    def synchronize(self) -> None:
        """Loads all that it does not have."""

    def messages(self) -> set[str]:
        """A name for each message of the copy. One that is loaded again gets another name."""
        return {file.name.partition(":")[0] for part in ("cur", "new") for file in self.near.glob(f"**/{part}/*")}


class Mbsync(Program):
    name = "mbsync"

    def synchronize(self) -> None:
        text = f"""
            FSync no

            IMAPStore far
            Host localhost
            Port {self.switch.port}
            User {USER}
            Pass {PASSWORD}
            SSLType IMAPS
            CertificateFile {self.trial.server.certificate}
            AuthMechs LOGIN
            UseNamespace no
            # With Cyrus, it would stall in large folders.
            DisableExtension COMPRESS=DEFLATE

            MaildirStore near
            Path {self.near}/
            Inbox {self.near}/INBOX
            SubFolders Verbatim

            Channel both
            Far :far:
            Near :near:
            Patterns *
            Create Near
            SyncState *
            """
        self.trial.run("mbsync", "-c", self.trial.write("mbsyncrc", text), "both", timeout=HOUR)


class Offlineimap(Program):
    name = "offlineimap"

    def synchronize(self) -> None:
        text = f"""
            [general]
            accounts = trial
            metadata = {self.trial.scratch}/metadata
            ui = quiet
            fsync = no

            [Account trial]
            localrepository = near
            remoterepository = far

            [Repository near]
            type = Maildir
            localfolders = {self.near}
            sep = /

            [Repository far]
            type = IMAP
            remotehost = localhost
            remoteport = {self.switch.port}
            remoteuser = {USER}
            remotepass = {PASSWORD}
            sslcacertfile = {self.trial.server.certificate}
            createfolders = no
            """
        self.trial.run("offlineimap", "-o", "-c", self.trial.write("offlineimaprc", text), timeout=HOUR)


class Getmail(Program):
    name = "getmail"

    def port(self, server: MailServer) -> int:
        return server.pop3

    def synchronize(self) -> None:
        retriever = f"""
        [retriever]
        type = SimplePOP3SSLRetriever
        server = localhost
        port = {self.switch.port}
        username = {USER}
        password = {PASSWORD}
        ca_certs = {self.trial.server.certificate}
        """
        config = self.trial.write("state/getmailrc", retriever + destination(Maildir(self.near).make()))
        self.trial.run("getmail", "--getmaildir", config.parent, timeout=HOUR)


class ThunderbirdWithCondstore(Program):
    """It keeps running while the port is switched."""

    name = "thunderbird"

    def __init__(self, trial: Trial, server: MailServer) -> None:
        super().__init__(trial, server)
        start_screen(trial)
        self.program = Thunderbird(trial, "profile")
        self.program.signIn(asdict(replace(trial.server, tls_port=self.switch.port)), trial.server.certificate_text(), True)
        wait_until(lambda: len(self.program.folders()) > 4, "the folders are listed")

    def synchronize(self) -> None:
        self.program.disconnect()
        self.program.discover()
        for folder in self.program.folders():
            self.program.load(folder)
            wait_until(self.program.isLoaded, "all messages are on the disk", HOUR)

    def messages(self) -> set[str]:
        return {f"{folder} {key}" for folder in self.program.folders() for key in self.program.offline(folder)}

    def loads(self) -> list[str]:
        """The UIDs of each command so far that has loaded headers or messages."""
        return [match[1] for _, command in self.program.commands() if (match := LOADED.search(command))]
