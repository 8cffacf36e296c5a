"""An account moves to Culver and back while four programs use it. None of them may load a message again."""

import argparse
import shutil
import time

from judge import same, true

from .programs import Getmail, Mbsync, Offlineimap, Program, ThunderbirdWithCondstore
from .servers import PASSWORD, USER, Culver, Cyrus, Dovecot, MailServer, new_trial

SERVERS = {"dovecot": Dovecot, "cyrus": Cyrus}


def folders(prefix: str) -> list[str]:
    levels = (
        ["Entw&APw-rfe", "Lists", "Lists.&ANw-bersicht", "Lists.Work"]
        if prefix
        else ["Entw&APw-rfe", "Lists", "Lists/&ANw-bersicht", "v1.0"]
    )
    return ["INBOX", *(prefix + name for name in levels)]


def go_on(programs: list[Program], server: MailServer, first_octets: dict[str, int]) -> None:
    """Switches the ports. Each program loads one new message, and nothing else."""
    server.deliver(f"new at {server.name}")
    [uid_next] = server.status("INBOX", "UIDNEXT")
    for program in programs:
        before = program.messages()
        loads = len(program.loads()) if isinstance(program, ThunderbirdWithCondstore) else 0
        program.switch.take_octets()
        program.switch.lead_to(program.port(server))
        program.synchronize()
        octets, after = program.switch.take_octets(), program.messages()
        print(f"    {program.name}: {octets:,} octets from {server.name}; {first_octets[program.name]:,} at first", flush=True)
        same([], before - after, f"the messages that {program.name} has lost")
        same([1], [len(after - before)], f"the number of messages that {program.name} has got")
        true(octets < 50_000 + first_octets[program.name] / 10, f"{program.name} has loaded little")
        if isinstance(program, ThunderbirdWithCondstore):
            same([str(uid_next - 1)], sorted(set(program.loads()[loads:])), "the UIDs that Thunderbird has loaded")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("server", choices=SERVERS)
    parser.add_argument("--prefix", choices=["", "INBOX."], default="")
    parser.add_argument("--messages", type=int, default=20_000)
    options = parser.parse_args()
    names = folders(options.prefix)
    each = options.messages // len(names)
    with new_trial("move") as trial:
        with SERVERS[options.server](trial, options.prefix) as old, Culver(trial) as culver:
            importing = [*culver.import_words(old), f"--user={USER}", f"--account={USER}"]
            with trial.step(f"fill {old.name}"):
                old.fill(names, each)
                old.fill([options.prefix + "Trash"], 0)
            with trial.step("the first run"):
                culver.run("account", "add", USER, f"--password={PASSWORD}")
                began = time.monotonic()
                print(f"    {culver.run(*importing).strip()}: {options.messages / (time.monotonic() - began):.0f} a second")
            thunderbird = ThunderbirdWithCondstore(trial, old)
            programs = [thunderbird, Mbsync(trial, old), Offlineimap(trial, old), Getmail(trial, old)]
            old.deliver("between the runs")
            first_octets = {}
            for program in programs:
                with trial.step(f"{program.name} loads all"):
                    program.synchronize()
                    first_octets[program.name] = program.switch.take_octets()
                    wanted = 1 + each * (1 if isinstance(program, Getmail) else len(names))
                    same([wanted], [len(program.messages())], "the number of its messages")
            with trial.step("the last run, and the opening"):
                culver.run(*importing)
                culver.run("account", "open", USER)
            with trial.step("all go on at Culver"):
                go_on(programs, culver, first_octets)
            with trial.step(f"all go on at {old.name}"):
                old.take_back(culver)
                same(culver.status("INBOX", "MESSAGES UIDNEXT"), old.status("INBOX", "MESSAGES UIDNEXT"), "the status of INBOX")
                go_on(programs, old, first_octets)
            thunderbird.program.quit()
        shutil.rmtree(trial.scratch.parent, ignore_errors=True)


main()
