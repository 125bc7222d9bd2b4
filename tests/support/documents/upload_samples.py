"""Sample uploads from customers, each with its expected error message. The server's file check and
the phone page's file check are tested on the same samples."""
import io
import random
import struct
import subprocess
import zlib

from PIL import Image

from support.documents.minimal_files import pdf

OPENS = ""
BROKEN = "文件不完整或已损坏，无法打开：请重新下载或导出，也可以改用截图或照片"
LOCKED = ("该 PDF 需要密码才能打开：请输入密码打开后，另存或打印为不带密码的 PDF，"
          "也可以改用截图或照片")
PAGELESS = "该 PDF 已损坏或没有页面：请重新下载或导出，也可以改用截图或照片"
TOO_HEAVY = "文件的像素过多或内容过于复杂，无法打开：请降低分辨率后重新保存，也可以改用截图或照片"
NOISE = Image.frombytes("RGB", (200, 150), random.Random(1).randbytes(90_000))
VIDEO = b"\0\0\0\x18ftypmp42" + random.Random(2).randbytes(20_000)


def encode_image(picture, image_format, **options):
    file = io.BytesIO()
    picture.save(file, image_format, **options)
    return file.getvalue()


def first_half(content):
    return content[:len(content) // 2]


def rewrite_with_qpdf(folder, content, *options):
    """Returns the PDF as qpdf rewrites it with these options."""
    (folder / "plain.pdf").write_bytes(content)
    return subprocess.check_output(
        ["qpdf", "--allow-weak-crypto", *options, folder / "plain.pdf", "-"])


def pdf_samples(folder):
    plain = pdf("a statement")
    # Pillow miscounts the objects of a PDF, which qpdf mends.
    scans = rewrite_with_qpdf(folder, encode_image(NOISE, "PDF", save_all=True,
                                                   append_images=[NOISE]), "--warning-exit-0")
    packed = rewrite_with_qpdf(folder, scans, "--object-streams=generate")
    linear = rewrite_with_qpdf(folder, scans, "--linearize")
    ciphers = ("RC4", ["40"]), ("AES-128", ["128", "--use-aes=y"]), ("AES-256", ["256"])
    for name, cipher in ciphers:
        for layout, content in (("plain", scans), ("packed", packed)):
            yield f"a {layout} PDF with a password, {name}", LOCKED, rewrite_with_qpdf(
                folder, content, "--encrypt", "041201", "owner", *cipher, "--")
            yield f"a {layout} PDF that forbids copying, {name}", OPENS, rewrite_with_qpdf(
                folder, content, "--encrypt", "", "owner", *cipher, "--extract=n", "--")
    yield from [
        ("a PDF with object streams", OPENS, packed),
        ("a linearised PDF", OPENS, linear),
        ("a PDF behind a byte order mark", OPENS, b"\xef\xbb\xbf" + packed),
        ("a PDF behind 1,024 bytes", OPENS, b"\r\n" * 512 + plain),
        ("a packed PDF behind 1,024 bytes", OPENS, b"\r\n" * 512 + packed),
        ("a PDF before a web page", OPENS, scans + b"<html>" + b"<p>1</p>" * 500),
        ("a PDF with wrong offsets", OPENS, plain.replace(b"% a statement", b"%")),
        ("a PDF with a garbled table", OPENS, plain.replace(b"00000 n", b"?")),
        ("half a PDF", BROKEN, first_half(scans)),
        ("half a PDF filled up with zeros", BROKEN, first_half(scans).ljust(len(scans), b"\0")),
        ("the first page of a linearised PDF", BROKEN, linear[:len(linear) * 3 // 4]),
        ("a linearised PDF up to its first end", BROKEN, linear[:linear.index(b"%%EOF") + 6]),
        ("a PDF cut off in an update", BROKEN, plain + b"4 0 obj\n<< /Type /Annot"),
        ("the header of a PDF", PAGELESS, b"%PDF-1.7\n"),
        ("a PDF without a catalogue", PAGELESS, b"%PDF-1.4\n1 0 obj\n<<>>\nendobj\n%%EOF\n"),
        ("a PDF without pages", PAGELESS, plain.replace(b"[3 0 R] /Count 1", b"[     ] /Count 0")),
        ("a PDF whose page is lost", PAGELESS, plain.replace(b"[3 0 R]", b"[9 0 R]")),
        ("a PDF whose pages form a circle", PAGELESS, plain.replace(b"[3 0 R]", b"[2 0 R]"))]


def jpeg_samples():
    plain, progressive = encode_image(NOISE, "JPEG"), encode_image(NOISE, "JPEG", progressive=True)
    exif = Image.Exif()
    # This Exif orientation marks a photo from a phone that was held upright.
    exif[0x0112] = 6
    turned = encode_image(NOISE, "JPEG",
                          exif=exif.tobytes() + encode_image(NOISE.reduce(8), "JPEG"))
    frame, scan = plain.index(b"\xff\xc0") + 5, plain.index(b"\xff\xda") + 14

    def jpeg_with_declared_size(side_pixels):
        """Returns the JPEG with its header changed to claim a width and height of `side_pixels`."""
        return plain[:frame] + struct.pack(">HH", side_pixels, side_pixels) + plain[frame + 4:]
    return [
        ("a progressive JPEG", OPENS, progressive),
        ("a JPEG with Exif and a thumbnail", OPENS, turned),
        ("a motion photo", OPENS, turned + VIDEO),
        ("a JPEG with a second picture", OPENS, plain + progressive),
        ("a panorama without an end marker", OPENS, plain[:-2] + b"SEFH\0\0\0\0SEFT"),
        ("a blank JPEG of 108 megapixels", OPENS,
         encode_image(Image.new("L", (12000, 9000)), "JPEG", optimize=True)),
        ("half a JPEG", BROKEN, first_half(plain)),
        ("half a progressive JPEG", BROKEN, first_half(progressive)),
        ("half a JPEG filled up with zeros", BROKEN, first_half(plain).ljust(len(plain), b"\0")),
        ("a JPEG up to its thumbnail's end", BROKEN, turned[:turned.index(b"\xff\xd9") + 2]),
        ("a JPEG of four bytes", BROKEN, b"\xff\xd8\xff\xd9"),
        ("a JPEG with headers only", BROKEN, plain[:scan] + b"\xff\xd9"),
        ("a JPEG with too little data for its size", BROKEN, jpeg_with_declared_size(15000)),
        ("a JPEG of four gigapixels", TOO_HEAVY, jpeg_with_declared_size(65000))]


def build_png(width, height, *compressed_chunks):
    chunks = [b"IHDR" + struct.pack(">IIBBBBB", width, height, 8, 0, 0, 0, 0),
              *(b"IDAT" + data for data in compressed_chunks), b"IEND"]
    return b"\x89PNG\r\n\x1a\n" + b"".join(
        struct.pack(">I", len(chunk) - 4) + chunk + struct.pack(">I", zlib.crc32(chunk))
        for chunk in chunks)


def png_samples():
    plain, rows = encode_image(NOISE, "PNG"), zlib.compress(bytes(9 * 8))
    return [
        ("a PNG with data behind its end", OPENS, plain + VIDEO),
        ("a PNG with a palette", OPENS, encode_image(NOISE.quantize(4), "PNG")),
        ("a long screenshot", OPENS, encode_image(Image.new("1", (1081, 40000)), "PNG")),
        ("a PNG in tiny chunks", OPENS, build_png(8, 8, b"", *(bytes([byte]) for byte in rows))),
        ("a PNG with far more data than rows", OPENS,
         build_png(8, 8, zlib.compress(bytes(30 << 20)))),
        ("half a PNG", BROKEN, first_half(plain)),
        ("a PNG with a changed byte", BROKEN, plain[:500] + bytes([plain[500] ^ 1]) + plain[501:]),
        ("the signature of a PNG", BROKEN, plain[:8]),
        ("a PNG with headers only", BROKEN, build_png(8, 8)),
        ("a PNG that lacks a row", BROKEN, build_png(8, 9, rows)),
        ("a PNG whose data does not unpack", BROKEN, build_png(8, 8, VIDEO)),
        ("a PNG of ten gigapixels", TOO_HEAVY, build_png(100_000, 100_000, rows))]


def all_upload_samples(folder):
    """Returns every sample upload as (name, expected error message, content)."""
    return [*pdf_samples(folder), *jpeg_samples(), *png_samples()]
