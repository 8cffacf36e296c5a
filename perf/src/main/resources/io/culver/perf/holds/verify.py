"""Reads all.zip beside this script as a reviewer would, and compares it with the file `expected`."""

import csv
import email
import hashlib
import subprocess
import zipfile
from pathlib import Path

here = Path(__file__).parent
files = here / "files"
with zipfile.ZipFile(here / "all.zip") as archive:
    archive.extractall(files)
    names = archive.namelist()
subprocess.run(["sha256sum", "--check", "--strict", "--quiet", "SHA256SUMS"], cwd=files, check=True)
assert len((files / "SHA256SUMS").read_bytes().splitlines()) == len(names) - 1, "a file has no checksum"

found = []
with open(files / "index.csv", encoding="utf-8-sig", newline="") as index:
    for row in csv.DictReader(index, strict=True):
        found.append(f"{row['custodian']} {row['state']} {row['sha256']}")
        assert not any(cell.startswith(tuple("=+-@")) for cell in row.values()), row
        if (files / "actions.csv").exists():  # a search has neither actions nor messages
            octets = (files / row["file"]).read_bytes()
            assert hashlib.sha256(octets).hexdigest() == row["sha256"], row
            assert email.message_from_bytes(octets).get("Message-ID", "").strip() == row["message_id"], row

expected = (here / "expected").read_text(encoding="ascii").splitlines()
assert sorted(found) == sorted(expected), (len(found), len(expected), sorted(set(found) ^ set(expected))[:5])
