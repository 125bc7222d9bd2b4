"""A sheet of paper measured in millimetres, what printers and clerks put on it, and what a copier
or a telephone makes of it."""
import math
from functools import cache

from PIL import Image, ImageChops, ImageDraw, ImageFilter, ImageFont

FOLDER = "/usr/share/fonts/"
FACES = {  # file, and the face in it that is cut for the mainland
    "kai": ("truetype/arphic/ukai.ttc", 0), "song": ("truetype/arphic/uming.ttc", 0),
    "hei": ("truetype/wqy/wqy-zenhei.ttc", 0), "ocr": ("opentype/ocr-b/OCRB.otf", 0),
    "serif": ("opentype/noto/NotoSerifCJK-Regular.ttc", 2),
    "title": ("opentype/noto/NotoSerifCJK-Bold.ttc", 2),
    "sans": ("opentype/noto/NotoSansCJK-Regular.ttc", 2)}
DOTS_A_MM = 12  # drawn at about 300 dots an inch; the looks give less
INK, RED, PEN, WHITE = (24, 24, 28), (214, 40, 44), (30, 40, 110), (255, 255, 255)
A4, A4_LYING = (210, 297), (297, 210)
NEVER_FIRST = "，。；、）：)"  # a typesetter lets these hang at the end of the line before


def dots(mm):
    return round(mm * DOTS_A_MM)


@cache
def font_of(face, mm):
    file, index = FACES[face]
    return ImageFont.truetype(FOLDER + file, dots(mm), index=index,
                              layout_engine=ImageFont.Layout.BASIC)


@cache
def has_glyph(face, character):
    """A font draws the same box for all that it lacks, and nobody could read that page."""
    font = font_of(face, 3)
    return character.isspace() or bytes(font.getmask(character)) != bytes(font.getmask("\uffff"))


class Sheet:
    """Places are millimetres from the upper left; y is the middle of a line; a pen is
    (face, size in millimetres) or (face, size, colour)."""

    def __init__(self, size, colour=WHITE):
        self.size = size
        self.image = Image.new("RGB", (dots(size[0]), dots(size[1])), colour)
        self.draw = ImageDraw.Draw(self.image)

    @staticmethod
    def width_of(text, pen):
        return font_of(*pen[:2]).getlength(text) / DOTS_A_MM

    def text(self, x, y, text, pen, anchor="l"):
        lacking = [c for c in text if not has_glyph(pen[0], c)]
        if lacking:
            raise ValueError(f"the font {pen[0]} has no {lacking}")
        self.draw.text((dots(x), dots(y)), text, font=font_of(*pen[:2]),
                       fill=pen[2] if len(pen) > 2 else INK, anchor=anchor + "m")

    def spread(self, x, y, text, pen, width):
        """The first character at x and the last at the end of the width, as labels are set."""
        step = (width - pen[1]) / max(len(text) - 1, 1)
        for n, character in enumerate(text):
            self.text(x + n * step, y, character, pen)

    def lines_of(self, text, pen, width):
        lines = [""]
        for character in text:
            if self.width_of(lines[-1] + character, pen) > width and character not in NEVER_FIRST:
                lines.append("")
            lines[-1] += character
        return lines

    def wrapped(self, x, y, text, pen, width, leading=1.4):
        """Returns by how much the last line lies below the first."""
        lines = self.lines_of(text, pen, width)
        for n, line in enumerate(lines):
            self.text(x, y + n * leading * pen[1], line, pen)
        return (len(lines) - 1) * leading * pen[1]

    def frame(self, box, colour=INK, thick=0.2):
        x, y, width, height = box
        self.draw.rectangle([dots(x), dots(y), dots(x + width), dots(y + height)], outline=colour,
                            width=dots(thick))

    def rule(self, x, y, width):
        self.draw.line([dots(x), dots(y), dots(x + width), dots(y)], fill=INK, width=dots(0.2))

    def cell(self, box, text, pen, how="left"):
        """A drawn cell. how: left (and wrapped), middle, spread, or upright."""
        x, y, width, height = box
        self.frame(box)
        middle = y + height / 2
        if how == "upright":
            step = min(height / len(text), 2 * pen[1])
            for n, character in enumerate(text):
                self.text(x + width / 2, middle + (n - (len(text) - 1) / 2) * step, character, pen,
                          "m")
        elif how == "spread":
            self.spread(x + 2, middle, text, pen, width - 4)
        elif how == "middle":
            self.text(x + width / 2, middle, text, pen, "m")
        else:
            more = len(self.lines_of(text, pen, width - 3)) - 1
            self.wrapped(x + 1.5, middle - more * 0.6 * pen[1], text, pen, width - 3, 1.2)

    def disc(self, x, y, radius, colour):
        self.draw.ellipse([dots(x - radius), dots(y - radius), dots(x + radius), dots(y + radius)],
                          fill=colour)

    def star(self, x, y, radius, colour):
        self.draw.polygon([(dots(x + radius * (0.38 if n % 2 else 1) * math.sin(n * math.pi / 5)),
                            dots(y - radius * (0.38 if n % 2 else 1) * math.cos(n * math.pi / 5)))
                           for n in range(10)], fill=colour)

    def waves(self, colour, apart):
        """The guilloche of a security paper."""
        for row in range(-2, int(self.size[1] / apart) + 3):
            for sign in (1.5, -1.5):
                self.draw.line([(dots(x), dots(apart * (row + sign * math.sin(x / apart / 3))))
                                for x in range(int(self.size[0]) + 2)], fill=colour)

    def square_code(self, rng, x, y, side):
        """Looks like a QR code, and says nothing."""
        step, eyes = side / 29, ((3, 3), (3, 25), (25, 3))
        for row in range(29):
            for column in range(29):
                ring = min(max(abs(row - r), abs(column - c)) for r, c in eyes)
                if ring in (0, 1, 3) or (ring > 4 and rng.random() < 0.5):
                    self.frame((x + column * step, y + row * step, step, step), INK, step / 2)

    def overlay(self, other, x, y, degrees=0):
        """Ink on ink, with the other's middle at x, y: what lies below shows through."""
        ink = other.image.rotate(degrees, Image.Resampling.BILINEAR, expand=True, fillcolor=WHITE)
        left, top = dots(x) - ink.width // 2, dots(y) - ink.height // 2
        box = (left, top, left + ink.width, top + ink.height)
        self.image.paste(ImageChops.multiply(self.image.crop(box), ink), box)

    def seal(self, rng, x, y, owner, radius=20, purpose=""):
        """A round seal, with its owner's name along the rim."""
        stamp, colour = Sheet((2 * radius + 1,) * 2), (240, 108, 110)
        middle, size = radius + 0.5, round(radius * min(0.24, 3.2 / len(owner)), 1)
        stamp.disc(middle, middle, radius, colour)
        stamp.disc(middle, middle, radius * 0.95, WHITE)
        stamp.star(middle, middle, radius * 0.3, colour)
        stamp.text(middle, middle + radius * 0.55, purpose, ("serif", size, colour), "m")
        for n, character in enumerate(owner):
            degrees = 240 * n / (len(owner) - 1) - 120
            one = Sheet((size * 1.2,) * 2)
            one.text(size * 0.6, size * 0.6, character, ("title", size, colour), "m")
            stamp.overlay(one, middle + radius * 0.76 * math.sin(math.radians(degrees)),
                          middle - radius * 0.76 * math.cos(math.radians(degrees)), -degrees)
        self.overlay(stamp, x, y, rng.uniform(-20, 20))

    def write(self, rng, x, y, text, pen, degrees):
        """By hand, no character quite in line; the middle of the words at x, y."""
        strip = Sheet((pen[1] * (len(text) + 1), pen[1] * 1.8))
        for n, character in enumerate(text):
            strip.text(pen[1] * (n + 0.5), pen[1] * rng.uniform(0.82, 0.98), character, pen)
        self.overlay(strip, x, y, degrees)

    def lay(self, rng, paper, x, y, scale=1.0):
        """A paper on the glass of a copier, with its middle at x, y, and not quite straight."""
        paper.frame((0, 0, paper.size[0] - 0.1, paper.size[1] - 0.1), (170, 170, 170))
        small = Sheet((1, 1))
        small.image = resized(paper.image, scale)
        self.overlay(small, x, y, rng.uniform(-1.2, 1.2))


# --- how they come --------------------------------------------------------------------------------

def resized(image, scale):
    return image.resize((round(image.width * scale), round(image.height * scale)),
                        Image.Resampling.BILINEAR)


def at_resolution(sheet, dots_an_inch):
    """A card alone fills the picture, and so gets more dots than a sheet does."""
    scale = dots_an_inch / 25.4 / DOTS_A_MM
    return resized(sheet.image, max(scale, 950 / max(sheet.image.size)))


def grain(rng, image, strength):
    noise = Image.frombytes("L", image.size, rng.randbytes(image.width * image.height))
    noise = noise.point(lambda v: 255 - v * strength // 255)
    return ImageChops.multiply(image, noise.convert(image.mode))


def scanned(rng, sheet):
    return at_resolution(sheet, rng.choice([150, 200, 200]))


def photographed(rng, sheet):
    """On a desk, from above but not quite, with the shadow of the hand, a little out of focus."""
    page = at_resolution(sheet, 200).convert("RGBA")
    width, height = page.size
    off = [rng.uniform(0.02, 0.07) * side for side in (width, height) * 4]
    corners = (-off[0], -off[1], -off[2], height + off[3],
               width + off[4], height + off[5], width + off[6], -off[7])
    page = page.transform(page.size, Image.Transform.QUAD, corners, Image.Resampling.BILINEAR)
    desk = Image.new("RGB", page.size, rng.choice([(120, 84, 56), (60, 62, 70), (176, 170, 160)]))
    desk.paste(page, mask=page)
    light = Image.new("RGB", (4, 4))
    light.putdata([(v, v - 4, v - 14) for v in (rng.randint(175, 250) for _ in range(16))])
    lit = ImageChops.multiply(desk, light.resize(desk.size, Image.Resampling.BICUBIC))
    return grain(rng, lit.filter(ImageFilter.GaussianBlur(0.7)), 14)


def copied(rng, sheet):
    """Grey and hard, a little askew, with specks of toner; then scanned."""
    page = at_resolution(sheet, 200).convert("L")
    page = page.rotate(rng.uniform(-1.5, 1.5), Image.Resampling.BILINEAR, fillcolor=255)
    page = grain(rng, page.filter(ImageFilter.GaussianBlur(0.6)), 22)
    page = page.point(lambda v: max(20, min(250, (v - 70) * 255 // 160)))
    draw = ImageDraw.Draw(page)
    for _ in range(page.width * page.height // 9000):
        x, y = rng.randrange(page.width), rng.randrange(page.height)
        draw.ellipse([x, y, x + rng.randint(1, 2), y + rng.randint(1, 2)], rng.randint(40, 170))
    return page


LOOKS = {"clean": scanned, "photographed": photographed, "copied": copied}
