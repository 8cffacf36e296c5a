"""What getmail needs with any protocol."""

from .maildir import Maildir

# getmail refuses to write to a Maildir as root, which the tests may run as, so a command does it. getmail hangs if its
# command ends before it waits for that, so the command ends when getmail sleeps.
DELIVER = "cat >$0/tmp/$$ && mv $0/tmp/$$ $0/new/$$ && until grep -q '^State:.S' /proc/$PPID/status; do sleep 0.01; done"


def destination(near: Maildir) -> str:
    """The sections of its configuration after the retriever."""
    return f"""
        [destination]
        type = MDA_external
        path = /bin/sh
        arguments = ("-c", "{DELIVER}", "{near.folder}")
        allow_root_commands = true

        [options]
        delivered_to = false
        received = false
        read_all = false
        verbose = 2
        """
