"""Reads and alters the ZIP archive of evidence that is embedded in a self-verifying HTML file."""
import base64
import io
import zipfile


def embedded_archive_base64(page: bytes) -> bytes:
    return page.partition(b'id="archive">')[2].partition(b"<")[0]


def open_embedded_archive(page: bytes) -> zipfile.ZipFile:
    return zipfile.ZipFile(io.BytesIO(base64.b64decode(embedded_archive_base64(page))))


def alter_originals(page: bytes, path_part: str) -> bytes:
    """Appends a space to each original file in the page's archive whose path contains
    `path_part`."""
    packed = io.BytesIO()
    with open_embedded_archive(page) as old, zipfile.ZipFile(packed, "w") as new:
        for name in old.namelist():
            new.writestr(name, old.read(name) + b" " * ("/files/" in name and path_part in name))
    return page.replace(embedded_archive_base64(page), base64.b64encode(packed.getvalue()))
