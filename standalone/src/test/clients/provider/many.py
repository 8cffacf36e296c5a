"""Many accounts move from Dovecot in one go, and the command is killed in the middle. Each is whole, or not open."""

import argparse
import imaplib
import resource
import shutil
import subprocess
import time
from concurrent.futures import ThreadPoolExecutor

from judge import true

from .servers import PASSWORD, Culver, Dovecot, MailServer, new_trial

FOLDERS = ["INBOX", "Work"]


def contents(server: MailServer, user: str) -> list[object]:
    """All that programs compare; nothing if the account is not open."""
    try:
        client = server.log_in(user)
    except imaplib.IMAP4.error as refusal:
        true("UNAVAILABLE" in str(refusal), f"{user} gets a temporary answer, not {refusal}")
        return []
    found: list[object] = []
    with client:
        for name in FOLDERS:
            client.select(name, readonly=True)
            found += [client.response(code)[1] for code in ("UIDVALIDITY", "UIDNEXT")]
            found += [client.uid("SEARCH", key)[1] for key in ("ALL", "SEEN")]
            found += [part[1] for part in client.fetch("1:*", "BODY.PEEK[]")[1] if isinstance(part, tuple)]
    return found


def count_open(old: MailServer, culver: Culver, users: list[str]) -> int:
    """Fails if an open account differs from its source."""

    def is_open(user: str) -> bool:
        here = contents(culver, user)
        true(not here or here == contents(old, user), f"{user} is open, and equal to its source")
        return bool(here)

    with ThreadPoolExecutor(2) as threads:
        return sum(threads.map(is_open, users))


def children_seconds() -> float:
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--accounts", type=int, default=1_000)
    parser.add_argument("--messages", type=int, default=20, help="of each account")
    parser.add_argument("--speed", action="store_true", help="only measures one whole run")
    options = parser.parse_args()
    users = [f"user{number}" for number in range(options.accounts)]
    with new_trial("many") as trial:
        with Dovecot(trial, "") as old, Culver(trial) as culver:
            with trial.step("fill Dovecot"), ThreadPoolExecutor(2) as threads:
                list(threads.map(lambda user: old.fill(FOLDERS, options.messages // len(FOLDERS), user), users))
            with trial.step("add the accounts"):
                lines = "".join(f"{user},{{PLAIN}}{PASSWORD}\n" for user in users)
                culver.run("account", "add", "--from", trial.write("accounts.csv", "account,hash\n" + lines))
            importing = [*culver.import_words(old), "--accounts", trial.write("users.csv", "\n".join(users))]
            if not options.speed:
                with trial.step("kill the import in the middle"):
                    program = trial.start(*culver.command(*importing), stdout=subprocess.PIPE)
                    for _ in range(len(users) // 2):
                        true(b"0 left out" in program.stdout.readline(), "an account is imported")
                    program.kill()
                with trial.step("open what is whole"):
                    true(trial.start(*culver.command("account", "open", "--all")).wait() == 1, "the command ends with 1")
                    opened = count_open(old, culver, users)
                    print(f"    {opened} are open and whole; the others get a temporary answer", flush=True)
                    true(len(users) // 2 <= opened < len(users), "about half of them are open")
            with trial.step("run the import"):
                began, before = time.monotonic(), (old.cpu_seconds(), culver.cpu_seconds(), children_seconds())
                trial.start(*culver.command(*importing)).wait()
                seconds, after = time.monotonic() - began, (old.cpu_seconds(), culver.cpu_seconds(), children_seconds())
            if options.speed:
                used = ", ".join(f"{name} {end - start:.0f} s" for name, start, end in zip(("Dovecot", "Culver", "command"), before, after))
                print(f"    {len(users) * options.messages / seconds:.0f} messages a second; CPU: {used}", flush=True)
            with trial.step("open all"):
                culver.run("account", "open", "--all")
            with trial.step("all are whole"):
                true(count_open(old, culver, users) == len(users), "all accounts are open")
        shutil.rmtree(trial.scratch.parent, ignore_errors=True)


main()
