"""Users who get, store and search mail, and know what must be found."""

import collections
import imaplib
import re
import secrets
import smtplib
import threading
import time

from release import Release, report, require, wait_for


class User(threading.Thread):
    def __init__(self, load: "Load") -> None:
        super().__init__(daemon=True)
        self.load = load
        self.account, self.password = f"user-{secrets.token_hex(4)}@example.org", secrets.token_hex(12)
        self.sent = self.rounds = 0
        self.acknowledged: set[int] = set()
        add = ["culver", "account", "add", self.account, "--password-file", "-"]
        load.release.kubectl("exec", "-i", "deployment/mailbox", "--", *add, text=self.password)

    def connect(self) -> imaplib.IMAP4:
        session = imaplib.IMAP4_SSL(self.load.imap, ssl_context=self.load.tls, timeout=60)
        session.login(self.account, self.password)
        session.select()
        return session

    def run(self) -> None:
        while not self.load.stopped.wait(1):
            session = None
            try:
                session = self.connect()
                while not self.load.stopped.wait(3):
                    self.deliver()
                    self.use(session)
            except (OSError, imaplib.IMAP4.error) as failure:
                # A front end that stops says so between two commands, and mail programs reconnect.
                bye = session.untagged_responses.get("BYE") if session else failure
                events = self.load.ended if "shutting down" in str(bye) else self.load.refused
                events.append(f"{time.strftime('%X')} {failure!r}")

    def message(self) -> bytes:
        self.sent += 1
        return f"Subject: {self.sent}\r\n\r\nThe harbour has ship {self.sent}.\r\n".encode()

    def deliver(self) -> None:
        with smtplib.LMTP(self.load.lmtp, 1024, local_hostname="localhost", timeout=60) as mta:
            mta.sendmail("sender@example.net", [self.account], self.message())
            self.acknowledged.add(self.sent)

    def use(self, session: imaplib.IMAP4) -> None:
        checked(session.noop())
        checked(session.append("INBOX", "", "", self.message()))
        self.acknowledged.add(self.sent)
        # Only a search pod can answer this.
        found = len(re.findall(r"\d+", checked(session.search(None, "FUZZY BODY harbours"))))
        if not len(self.acknowledged) <= found <= self.sent:
            self.load.wrong.append(f"a search finds {found} of {len(self.acknowledged)} messages")
        self.rounds += 1

    def verify(self) -> None:
        with self.connect() as session:
            stored = collections.Counter(int(it) for it in re.findall(r"ship (\d+)\.", checked(session.fetch("1:*", "BODY.PEEK[]"))))
        require(self.acknowledged <= stored.keys(), f"{self.account} has lost {self.acknowledged - stored.keys()}")
        require(max(stored.values()) == 1, f"{self.account} has a message twice")


def checked(response: object) -> str:
    if not isinstance(response, tuple) or response[0] != "OK":
        raise imaplib.IMAP4.error(response)
    return str(response[1])


class Load:
    def __init__(self, release: Release, users: int) -> None:
        self.release = release
        self.stopped = threading.Event()
        self.ended: list[str] = []
        self.refused: list[str] = []
        self.wrong: list[str] = []
        self.tls = release.tls()
        self.find_services()
        self.users = [User(self) for _ in range(users)]
        for user in self.users:
            user.start()

    def find_services(self) -> None:
        self.imap, self.lmtp = self.release.address("imap"), self.release.address("lmtp")

    def after(self, step: str) -> tuple[int, int]:
        """Waits until each user is served. Returns the ended sessions and the refusals since the last step."""
        before = [it.rounds for it in self.users]
        wait_for("users who are served", lambda: all(it.rounds > rounds + 1 for it, rounds in zip(self.users, before)))
        ended, refused, self.ended, self.refused = self.ended, self.refused, [], []
        report(f"{step}: {len(ended)} sessions ended, {len(refused)} commands refused {refused[:6] or ''}")
        require(not self.wrong, "; ".join(self.wrong))
        return len(ended), len(refused)

    def verify(self) -> None:
        self.stopped.set()
        for user in self.users:
            user.join()
            user.verify()
        report(f"all {sum(len(it.acknowledged) for it in self.users)} acknowledged messages are there, each once")
