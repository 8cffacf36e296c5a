"""Copies the pages of the site, and the files that they link to, into a folder. Runs in the root of the checkout."""

import json
import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

INDEX = Path("docs/README.md")
LINK = re.compile(r'(?:\]\(|src=")([^)"#:\s]+)[)"#]')
ENTRY = re.compile(r"\[([^]]+)\]\(([^)#]+\.md)\)")

# The search serves operators. Pages for developers, and those that only point elsewhere, would crowd its results.
SEARCHED = re.compile(r"docs/(start|concepts|operating|moving-in|integrating|reference|releases)/.*|deploy/.*|perf/results/.*|SECURITY\.md")
NOT_SEARCHED = "---\nsearch:\n  exclude: true\n---\n"

RESULTS = '# Search\n\n<ol id="results">Searching…</ol>\n\n<script type="module" src="search.js"></script>\n'

Navigation = list[dict[str, "str | Navigation"]]


def target(page: Path, link: str) -> Path:
    return Path(os.path.normpath(page.parent / link))


def files() -> set[Path]:
    """All of the manual, and what its links reach. The site's generator reports those that reach nothing."""
    found: set[Path] = set()
    waiting = [Path("README.md"), *Path("docs").rglob("*.md")]
    while waiting:
        file = waiting.pop()
        if file not in found and file.is_file():
            found.add(file)
            if file.suffix == ".md":
                waiting += [target(file, link) for link in LINK.findall(file.read_text("utf-8"))]
    return found


def navigation() -> Navigation:
    """A tab for each part of the index, a section for each subheading, and the pages of their lists."""
    tabs: Navigation = [{"Home": [{"Culver": "README.md"}, {"All pages": str(INDEX)}]}]
    tab: Navigation = []
    pages = tab
    for line in INDEX.read_text("utf-8").splitlines():
        if line.startswith("## "):
            tab = pages = []
            tabs.append({line.removeprefix("## "): tab})
        elif line.startswith("### "):
            pages = []
            tab.append({line.removeprefix("### "): pages})
        elif line.startswith("- "):
            pages.extend({title: str(target(INDEX, link))} for title, link in ENTRY.findall(line))
    return tabs


def stage(folder: Path) -> None:
    copies = {file: folder / "pages" / file for file in files()}
    for file, copy in copies.items():
        copy.parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(file, copy)
    # The pages are CommonMark, but the generator needs nested blocks indented by four spaces, and empty lines between them.
    subprocess.run(["mdformat", "--no-validate", "--number", folder / "pages"], check=True)
    for file, copy in copies.items():
        if file.suffix == ".md" and not SEARCHED.fullmatch(str(file)):
            copy.write_text(NOT_SEARCHED + copy.read_text("utf-8"), "utf-8")
    (folder / "pages/find.md").write_text(NOT_SEARCHED + RESULTS, "utf-8")
    settings = Path("docs/site/mkdocs.yml").read_text("utf-8")
    (folder / "mkdocs.yml").write_text(f"{settings}nav: {json.dumps(navigation())}\n", "utf-8")


if __name__ == "__main__":
    stage(Path(sys.argv[1]))
