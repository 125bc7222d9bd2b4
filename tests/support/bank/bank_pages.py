"""A signed-in client of the bank's page API."""
from support.page_client import PageClient
from support.waiting import until

PASSWORD = "a long password of yu"
READ_S = 200


class BankPageClient(PageClient):
    ask = PageClient.call

    def __init__(self, port, user="yu", password=PASSWORD):
        super().__init__(port)
        self.start_session(user=user, password=password)

    def wait_for_ocr(self, scan_name=""):
        """Waits until OCR has finished and the scan `scan_name` is listed. Returns {name: scan}."""
        def finished_scans():
            listed = self.ask("GET", "recognitions")[1]
            return listed["reading"] == 0 and {p["name"]: p for p in listed["recognitions"]}
        return until(finished_scans, lambda scans: scans and (not scan_name or scan_name in scans),
                     seconds=READ_S)
