"""Tells whether the threads of a script and of its descendants sleep, as /proc shows them."""
import os
import threading

# A browser never rests, and keeps its own time. Node drives it.
UNWATCHED = (b"node", b"chrom")
ENDED = (FileNotFoundError, ProcessLookupError)

_parents = {}  # of every process on the machine, while it lives


def name_and_parent(pid):
    try:
        with open(f"/proc/{pid}/stat", "rb", buffering=0) as stat:
            head, _, tail = stat.read(96).rpartition(b") ")
    except ENDED:
        return b"", None
    return head.partition(b"(")[2], tail.split()[1].decode()


def own_processes():
    """This process and its descendants, without browsers."""
    living = set(filter(str.isdigit, os.listdir("/proc")))
    for pid in _parents.keys() - living:
        del _parents[pid]
    for pid in living - _parents.keys():
        _parents[pid] = name_and_parent(pid)[1]
    family = [str(os.getpid())]
    for member in family:
        family += [pid for pid, parent in _parents.items()
                   if parent == member and not name_and_parent(pid)[0].startswith(UNWATCHED)]
    return family


class Threads:
    """All but the calling thread. Their files stay open, because each is read many times."""

    def __init__(self):
        self.files, self.caller = {}, str(threading.get_native_id())

    def close(self):
        for file in self.files.values():
            os.close(file)

    def find_new(self):
        for pid in own_processes():
            try:
                for thread in set(os.listdir(f"/proc/{pid}/task")) - {self.caller, *self.files}:
                    self.files[thread] = os.open(f"/proc/{pid}/task/{thread}/stat", os.O_RDONLY)
            except ENDED:
                continue

    def is_running(self, thread):
        """A thread also counts while it waits for a processor or for the disk."""
        try:
            return os.pread(self.files[thread], 48, 0).rpartition(b") ")[2][:1] in (b"R", b"D")
        except ProcessLookupError:
            os.close(self.files.pop(thread))
            return True  # It may have started another before it ended.

    def running(self):
        """Yields a thread for as long as it runs, and then goes on to the next."""
        for thread in list(self.files):
            while thread in self.files and self.is_running(thread):
                yield thread
