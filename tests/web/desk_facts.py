"""For facts.test.js: nobody has answered anything about the last loan with a guarantor, and the
script is told the courts' processes, so that it can keep them from signing."""
import json


def prepare(world):
    settings = json.loads(world.settings.read_text("utf-8"))
    unanswered = [row for row in settings["matters"] if len(row["defendants"]) > 1][-1]
    settings["matters"].remove(unanswered)
    world.settings.write_text(json.dumps(settings, ensure_ascii=False), "utf-8")
    start = world.start

    def start_and_tell():
        start()
        courts = [str(child.pid) for name, child in world.chain.children.items()
                  if name not in ("bank", "court")]
        world.environment.update(UNANSWERED=unanswered["contract_no"], WITNESSES=" ".join(courts))

    world.start = start_and_tell
