"""For audit.test.js: an auditor, the example declaration, and heads that do not wait."""
from support.consortium import ROOT


def prepare(world):
    world.staff = [*world.staff, ("fei", "auditor", "费思远", "云汀分行")]
    world.configure(world.bank, "audit_head_after: 0ms",
                    f"declaration: {ROOT}/data/operation/declaration.yaml")
