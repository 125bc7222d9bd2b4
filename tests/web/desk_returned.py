"""For returned.test.js: the plain loan of desk_sentences.py, at a bank that reads no scans."""
import desk_sentences


def prepare(world):
    desk_sentences.prepare(world)
    world.configure(world.bank, "recognition: nowhere")
