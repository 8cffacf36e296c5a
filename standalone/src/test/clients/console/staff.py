"""What support and administrators do."""

from dataclasses import replace
from datetime import datetime, timedelta
from zoneinfo import ZoneInfo

from judge import Observer, true, wait_until

from .visitor import PASSWORD, PLAIN, SECURE, equal

SAM = "sam@example.org"


def support_without_consent(trial, you):
    you.log_in(SAM, PLAIN)
    you.fill(q="king")
    you.press("Search")
    you.reads("also ada.king@example.org")
    you.inspect("people")
    you.press("ada@example.org")
    you.lacks("Filters", "Vacation reply", "Cluster", "Disable the account")
    you.press("Get mail back")
    you.press("Earlier states")
    you.fill(at=(datetime.now(ZoneInfo("Europe/Berlin")) - timedelta(minutes=90)).strftime("%Y-%m-%dT%H:%M"))
    you.press("Show")
    you.inspect("past", "past-phone")
    you.press("Look inside: Invoices")
    you.reads("Senders and subjects are hidden")
    you.lacks("Invoice 1", "Harbour")
    messages = you.address()
    you.press("Get mail back")
    you.unfold("Search and filter")
    you.fill(q="<Invoice-7@example.net>")
    you.press("Search")
    you.reads("Deleted from Invoices", "by Pocket Mail")
    you.lacks("Invoice 1007")

    you.go(SECURE + "/safety")
    you.press("Show them for a day")
    you.go(messages)
    you.reads("Invoice 1212", "Harbour Works")
    you.inspect("messages")
    you.press("Safety")
    you.reads("Support also sees senders and subjects, until")
    you.go(SECURE + "/safety")
    you.press("Hide them now")
    you.go(messages)
    you.lacks("Invoice 1", "Harbour")

    program = Observer(trial.server, "INBOX")
    you.press("Overview")
    you.press("End all" if "End all" in you.text() else "End")
    you.reads("Disconnected")
    true(program.imap.readline().startswith(b"* BYE"), "the program is disconnected")
    you.open("/cluster")
    you.reads("You may not do that")
    you.inspect()


def support_after_a_lost_phone(trial, you):
    you.go(PLAIN + "/account?account=grace@example.org")
    you.reads("Suspicious logins", "after 20 wrong passwords")
    you.inspect("account")
    you.press("Password and second factor")
    you.confirm("Remove the second factor")
    you.reads("The second factor is removed")
    you.inspect()
    Observer(replace(trial.server, user="grace@example.org", password="battery staple"), "INBOX").close()


def add_accounts(trial, you):
    you.log_in_by_token()
    you.open("/accounts?domain=example.org")
    you.inspect("accounts")
    you.fill(filter="nearly_full")
    you.press("Show")
    you.reads("grace@example.org")
    you.lacks("ada@example.org")

    you.press("Add accounts")
    you.inspect("add-accounts")
    lines = [
        "account,password,storage",
        f"charles@example.org,{PASSWORD},5G",
        "two words@example.org,secret,",
        "mary@example.org,secret,a lot",
    ]
    you.choose_file(trial.write("accounts.csv", "\n".join([*lines, f"alan@example.org,{PASSWORD},", ""])))
    you.press("Check the file")
    you.reads("nothing is added yet", "Line 3", "Line 4: mary@example.org")
    you.reload()
    you.inspect("import")
    you.press("Add 2 accounts")
    you.reads("The accounts are added")
    Observer(replace(trial.server, user="charles@example.org", password=PASSWORD), "INBOX").close()
    you.open("/accounts?filter=unused")
    you.reads("alan@example.org")
    you.lacks("ada@example.org")

    you.press("Add accounts")
    you.fill(name="edith@example.org", password=PASSWORD)
    you.press("Add")
    you.fill(storage="20 GB")
    you.press("Save the quota")
    you.reads("0 B of 20 GiB")
    you.press("Disable the account")
    you.reads("The account is disabled")
    you.inspect()
    you.press("Enable the account")
    you.reads("The account is enabled")


def watch_long_work(trial, you):
    """Hashing these passwords would take minutes, so the task runs until it is cancelled."""
    you.open("/accounts/add")
    lines = [f"u{n}@many.example,,*" if n % 5 else f"u{n}@many.example,secret {n}," for n in range(9999)]
    you.choose_file(trial.write("many.csv", "\n".join(["account,password,hash", *lines, ""])))
    you.press("Check the file")
    you.reads("Add 9,999 accounts")
    you.press("Add 9,999 accounts")
    you.reads("It continues if you close this page")
    you.run("document.isSame = true")
    first = you.progress()
    wait_until(lambda: you.progress() > first, "the bar moves")
    true(you.run("return document.isSame"), "the bar moves without a new page")
    you.reload()
    you.reads("of 10,000")
    you.inspect("progress")
    you.press("Cancel")
    you.reads("The task was cancelled")
    equal("Please wait …", you.noted("busy"), "what the page showed while it waited for the task's first second")
    you.press("Tasks")
    you.reads("Cancelled", "Undo")
    you.inspect("tasks")


def administer(_, you):
    you.press("Domains")
    you.fill(domain="example.com", displayName="Example Trading")
    you.press("Add")
    you.fill(storage="5G", maxAccounts="50", maxStorage="1T")
    you.press("Save")
    you.reads("0 of 50", "0 B of 1 TiB")
    equal("5G", you.value("storage"), "the standard quota")
    you.inspect("domain")
    you.press("Domains")
    you.inspect("domains")
    you.press("example.com")
    you.confirm("Suspend this domain")
    you.reads("This domain is suspended")
    you.inspect()
    you.press("Resume this domain")
    you.confirm("Remove these settings")
    you.lacks("example.com")

    you.press("Administrators")
    you.fill(name="auditor", domains="example.org", readOnly=True)
    you.press("Add")
    you.reads("This is the token of auditor")
    you.inspect()
    you.press("Done")
    you.inspect("administrators")
    you.confirm("Remove: auditor")
    you.lacks("auditor")

    you.press("Cluster")
    you.reads("nothing is missing", "Mailbox nodes")
    you.inspect("cluster")
