"""Packages of Node.js."""

import shutil
import subprocess

from . import Skip


def fetch(project, scratch):
    """Installs a project's packages by its lock file unless they are installed, and returns the folder of modules."""
    folder = scratch.parent / f"{project.name}-modules"
    lock = folder / "package-lock.json"
    wanted = project / "package-lock.json"
    if not (folder / "fetched").exists() or lock.read_bytes() != wanted.read_bytes():
        folder.mkdir(exist_ok=True)
        (folder / "fetched").unlink(missing_ok=True)
        for name in ("package.json", "package-lock.json"):
            shutil.copy(project / name, folder)
        command = ["npm", "ci", "--no-audit", "--no-fund", "--ignore-scripts"]
        npm = subprocess.run(command, cwd=folder, capture_output=True, text=True, timeout=120, check=False)
        if npm.returncode != 0:
            raise Skip(f"npm could not fetch it: {npm.stderr.strip()[-300:]}")
        (folder / "fetched").touch()
    return folder / "node_modules"
