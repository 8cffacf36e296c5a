"""Two officers place a legal hold, search, export and release."""

import io
import zipfile

from judge import true

from .second_day import downloaded


def become(you, officer):
    you.log_in_by_token(officer)
    you.open("/holds?matter=order-17")


def obey_an_order(_, you):
    you.log_in_by_token("CONSOLE_COUNSEL")
    you.press("Legal holds")
    you.fill(name="order-17", names="ada@example.org nobody@example.org")
    you.press("Place the hold")
    you.reads("Nothing was changed", "nobody@example.org", "There are no matters")
    you.fill(names="ada@example.org bob@example.org")
    you.press("Place the hold")
    you.reads("The hold is placed")
    you.press("Export")
    you.press("Withdraw")
    you.reads("The request is withdrawn")
    you.fill(text="the", since="2001-01-01")
    you.press("Search")
    you.reads("Your request waits for a second officer")
    you.press("Export")
    you.confirm("Release: bob@example.org")
    you.press("Legal holds")
    you.reads("Waits for approval")
    you.inspect()

    become(you, "CONSOLE_DEPUTY")
    you.reads("Text: the", "All mail")
    you.inspect("holds")
    for _ in range(3):
        you.press("Approve")

    become(you, "CONSOLE_COUNSEL")
    you.press("Carry out")
    you.reads("Search under legal hold", "Messages found")
    you.inspect()
    you.open("/holds?matter=order-17")
    you.press("Carry out")
    you.reads("Export under legal hold", "Messages found")
    names = zipfile.ZipFile(io.BytesIO(downloaded(you, "/tasks/download"))).namelist()
    true("SHA256SUMS" in names and any(it.endswith(".eml") for it in names), "the export has mail and checksums")
    you.open("/holds?matter=order-17")
    you.press("Carry out")
    you.reads("Days until the hold ends: 30")
