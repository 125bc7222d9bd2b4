"""The bank and the court of test_same_checks.py, and the form of a row in its table."""
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from support.bank.case_commands import CaseCommands, run_with_stdin
from support.loans.scripted_loan import PASSWORD, CourtStaffClient, StaffClient
from support.suits.served_suit import ServedSuit
from support.year.simulation import append_lines


@dataclass
class Row:
    """One wrong input, sent both ways."""
    route: str | None  # the command's, after /control/; None if it works on the database itself
    wrong: str
    page: Callable[[], tuple[int, Any]]  # returns (status, body)
    command: Callable[[], Any]  # returns the finished process
    says: str = ""  # words of both refusals; by default, all that the page says
    option: str = ""  # what the command's refusal names besides
    status: int = 1  # the command's exit status


class World(ServedSuit):
    """Nine approved suits. One is at court, with its defendants served and a hearing ahead."""

    def __init__(self, chain):
        desk = CaseCommands(chain)
        append_lines(desk.config, "robot_socket: robots.sock")
        super().__init__(chain, desk)
        self.chain, self.staff = chain, {"officer": self.officer}
        self.spare = [suit for suit in desk.ask("yu", "list")[1]["suits"]
                      if suit["reference"] != self.reference]

    def __getitem__(self, role):
        """Returns the bank's signed-in employee of this role."""
        if role not in self.staff:
            self.staff[role] = StaffClient(self.courts.pages_port, self.desk.config, role, role)
            self.staff[role].sign_in()
        return self.staff[role]

    def post(self, who, path, body, *upload):
        return lambda: who.send(path, body, *upload)

    def upload(self, who, path, content):
        def send():
            status, _, body = who.send_request("POST", path, content, "application/pdf")
            return status, body
        return send

    def command(self, who, *words):
        """`who` is the client of the same person. Without one, the command asks for no user."""
        is_of_court = isinstance(who, CourtStaffClient) or words[0] == "court"
        socket = self.courts.place / "court.sock" if is_of_court else self.chain.socket
        user = ("--user", who.name) if who else ()
        return lambda: run_with_stdin(PASSWORD, *words, *user, "--socket", socket)

    def file(self, name, content):
        (self.chain.folder / name).write_bytes(content)
        return self.chain.folder / name
