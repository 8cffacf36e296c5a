"""What users do for themselves."""

import os
import re
import time
from dataclasses import asdict, replace

from judge import Observer, true, wait_until
from judge.thunderbird import Thunderbird, start_screen

from .visitor import ENTER, PASSWORD, SECURE, TAB, code_of_step, equal, one_time_code

ADA = "ada@example.org"

USED_STEPS = [0]


def unused_code():
    """Ada's next one-time code. Each is accepted once, and at most one step of 30 seconds early."""
    step = max(USED_STEPS[-1] + 1, int(time.time()) // 30)
    USED_STEPS.append(step)
    time.sleep(max(0, (step - 1) * 30 - time.time()))
    return code_of_step(re.search(r"secret=(\w+)", os.environ["CONSOLE_SEED_URI"])[1], step)


def bring_back_by_keyboard(trial, you):
    server = trial.server
    start_screen(trial)
    with Thunderbird(trial, "profile") as thunderbird:
        thunderbird.signIn(asdict(server), server.certificate_text(), False)
        wait_until(lambda: thunderbird.has("Invoices"), "the folders are listed")
        thunderbird.open("Invoices")
        you.go(SECURE + "/timeline")
        you.inspect("login")
        you.press("Forgot your password?")
        you.inspect()
        you.press("Back to the login")
        you.fill(name=ADA, password=PASSWORD)
        you.press("Log in")
        you.reads("The name, the password or the code is wrong")
        you.go(SECURE + "/")
        you.tab_to("Login name")
        you.type(ADA + TAB + PASSWORD + TAB + ENTER + TAB + unused_code())
        you.enter()
        you.routes.add("GET /")
        you.reads("212 messages deleted from Invoices", "by Pocket Mail", "Time zone: Europe/Berlin")
        minutes = you.run("return (Date.now() - Date.parse([...document.querySelectorAll('main time')].at(-1).dateTime)) / 60000")
        true(60 <= minutes < 75, f"the loss was an hour ago, not {minutes} minutes")
        you.inspect("timeline", "timeline-phone")
        with you.on_a_phone():
            you.sees_the_first_row()
        you.tab_to("Skip to the content")
        you.type(ENTER)
        you.tab_to("Show messages: 212")
        you.enter()
        you.reads("Invoice 1001", "Harbour Works")
        you.inspect("row", "row-phone")
        wait_until(lambda: thunderbird.idles("Invoices"), "Thunderbird is in IDLE")
        equal(0, thunderbird.count(), "the messages in Thunderbird before the undo")
        you.tab_to("Undo: 212")
        you.enter()
        you.reads("212 messages are back")
        wait_until(lambda: thunderbird.count() == 212, "Thunderbird shows them unasked")
        you.inspect("brought-back")
        you.press("Back to the list")
        you.reads("212 messages brought back")
        you.inspect("undone")
        you.press("Delete them again")
        you.reads("212 messages will be deleted")
        you.inspect("take-back")
        you.press("Cancel")
        thunderbird.remove("Invoice 1001")
        invoices = Observer(server, "Invoices")
        wait_until(lambda: invoices.status("", "MESSAGES") == 211, "Thunderbird has deleted a message")
        invoices.close()
        you.press("Safety")
        you.reads("Connected now", "app password Laptop")
        you.lacks("a program without a name")
        you.inspect("safety")
        you.press("Get mail back")
        you.press("Undo: 1 message moved from Invoices")
        you.reads("1 message is back")
        thunderbird.end()


def undo_a_phone(trial, you):
    you.press("Get mail back")
    you.unfold("Search and filter")
    you.fill(device=you.run("return [...document.querySelectorAll('#device option')].find(it => it.text.startsWith('Pocket')).value"))
    you.press("Search")
    you.reads("212 messages deleted", "now: 12 in Trash, 2 in Projects")
    you.lacks("by Desk Mail")
    you.fill(mailbox="INBOX")
    you.press("Search")
    you.lacks("212 messages deleted")
    you.press("Undo: 14 messages")
    you.reads("12 messages are back", "2 messages or folders stay where others have put them")
    counts = [Observer(trial.server, name).status("", "MESSAGES") for name in ("INBOX", "Trash", "Projects", "Invoices")]
    equal([18, 0, 33, 212], counts, "the messages of INBOX, Trash, Projects and Invoices")


def look_into_the_past(_, you):
    you.press("Get mail back")
    you.unfold("Search and filter")
    you.fill(q="invoice 1007")
    you.press("Search")
    you.press("Invoice 1007")
    you.reads("Arrived in Invoices", "Deleted from Invoices", "by Pocket Mail", "Brought back to Invoices", "Now in Invoices")
    you.inspect("story")
    you.press("Get mail back")
    you.press("Mail that never arrived")
    you.reads("Spring offer", "A filter discarded it")
    you.inspect("undelivered")
    you.open("/timeline/changes")
    you.inspect("history")
    you.reads("212 messages deleted from Invoices")
    you.press("Next page")
    you.reads("stored in Invoices")


def set_things_up(trial, you):
    you.press("App passwords")
    you.fill(name="Tablet", access="read_only", present=PASSWORD, present_code=unused_code())
    you.press("Make the password")
    you.inspect("app-password")
    tablet = you.run("return document.querySelector('.secret').textContent")
    Observer(replace(trial.server, password=tablet), "INBOX").close()
    you.press("Done")
    you.reads("Tablet", "only read")
    you.inspect("app-passwords")
    you.confirm("Revoke: Tablet")
    you.reads("The app password is revoked")
    you.lacks("Tablet")

    you.press("Vacation reply")
    note = "I am away until 9 January.\nIn urgent cases, please write to bob@example.org."
    you.fill(on=True, subject="Away", text=note, until="2099-01-09", **{"from": "2099-01-12"})
    you.press("Save")
    you.reads("The last day is before the first one")
    you.fill(**{"from": "2099-01-02"})
    you.press("Save")
    you.reads("The note is on")
    equal([note, "2099-01-02", "2099-01-09"], [you.value(it) for it in ("text", "from", "until")], "the stored note")
    you.inspect("absence")

    you.press("Filters")
    you.fill(value="harbour.example", fileInto="Invoices", markRead=True)
    you.press("Add")
    you.reads("Sender contains harbour.example", "File it in Invoices")
    you.inspect("filters")
    you.press("Remove")
    you.reads("There are no rules")

    you.press("Sharing")
    you.fill(mailbox="Projects", level="write", present=PASSWORD, present_code=unused_code(), **{"with": "bob@example.org"})
    you.press("Share")
    you.reads("Projects with bob@example.org", "Inbox of bob@example.org")
    you.inspect("sharing")
    you.press("Remove")
    you.lacks("Projects with")


def choose_german_and_dark(_, you):
    you.press("Preferences")
    you.inspect("preferences")
    you.fill(language="de", theme="dark", zone="Asia/Tokyo")
    you.press("Save")
    you.press("Post zurückholen")
    you.reads("212 Nachrichten aus Invoices gelöscht", "Zeitzone: Asia/Tokyo")
    equal(["de", "dark"], you.run("const { lang, dataset } = document.documentElement; return [lang, dataset.bsTheme]"), "the page")
    with you.on_a_phone():
        you.sees_the_first_row()
        for link in you.run("return [...document.querySelectorAll('nav details a')].map(it => it.href)"):
            you.go(link)
            equal([], you.faults(), f"the faults of {link} with its longer German words")
    you.press("Einstellungen")
    you.fill(language="", theme="", zone="")
    you.press("Speichern")
    you.reads("Saved")


def change_credentials(_, you):
    you.log_in("grace@example.org")
    you.press("Password and second factor")
    you.inspect("security")
    you.fill(present=PASSWORD, new="battery staple", repeated="battery stable")
    you.press("Change the password")
    you.reads("The two new passwords differ")
    you.press("Safety")
    you.press("Somebody else was in my account")
    you.inspect()
    you.fill(present=PASSWORD, new="an interim walrus", repeated="an interim walrus")
    you.press("Change the password")
    you.reads("The password is changed", "Step 2 of 3")
    you.log_in_by_token()
    you.open("/security?account=grace@example.org")
    you.press("Demand a new password")
    you.inspect()
    you.log_in("grace@example.org", password="an interim walrus")
    you.reads("Choose a new password")
    you.inspect()
    you.fill(present="an interim walrus", new="battery staple", repeated="battery staple")
    you.press("Change the password")
    you.reads("The password is changed")
    you.log_in("grace@example.org", password="battery staple")
    you.press("Password and second factor")
    you.press("Set up a second factor")
    you.inspect("second-factor")
    seed = you.run("return document.querySelector('.secret').textContent").replace(" ", "")
    you.fill(code=one_time_code(seed, steps_ahead=100), password="battery staple")
    you.press("Turn it on")
    you.reads("The code is wrong", seed[:4])
    you.fill(code=one_time_code(seed), password="battery staple")
    you.press("Turn it on")
    you.reads("The second factor is on")
    you.log_in("grace@example.org", password="battery staple", code=one_time_code(seed, steps_ahead=1))


def clean_up_after_an_intruder(_, you):
    you.log_in("victor@example.org", code=os.environ["CONSOLE_RECOVERY_CODES"].split()[0])
    you.press("Safety")
    you.press("Somebody else was in my account")
    you.press("Continue without a new password")
    you.reads("App password Stranger", "thief@example.net")
    you.inspect()
    you.press("Revoke and end all sessions")
    you.reads("All other sessions have ended")
    you.confirm("Revoke: Stranger")
    for button in ("Remove: thief@example.net", "Turn all filters off", "Remove: Inbox"):
        you.press(button)
    you.lacks("App password Stranger", "forwards mail", "sends mail", "shared with")
    you.fill(present=PASSWORD, present_code=os.environ["CONSOLE_RECOVERY_CODES"].split()[1])
    you.press("Make new codes")
    you.reads("The password or the code is wrong")  # the lock-out has revoked the codes
    you.fill(present=PASSWORD, present_code=one_time_code(re.search(r"secret=(\w+)", os.environ["CONSOLE_VICTOR_SEED_URI"])[1]))
    you.press("Make new codes")
    you.inspect("recovery-codes")
    you.press("Done")
    you.reads("Unused: 10")
