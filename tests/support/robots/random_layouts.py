"""Generates layouts of the legacy systems (sandbox/) as other vendors might have made them.
`write_random_layout` picks random labels, field orders, navigation and units. The same seed gives
the same layout.

No page has two fields with the same label."""

import json
import random
from pathlib import Path

import yaml


LAYOUTS = Path(__file__).resolve().parents[3] / "sandbox/oldsystems/layouts"

NAMES = yaml.safe_load((Path(__file__).parent / "vendors.yaml").read_text("utf-8"))
REASONS = ["诉讼", "法院诉讼", "司法诉讼", "诉讼保全"]
ROWS = [
    (
        "",
        "",
        '<p data-key="{key}"><span>{star}{label}</span> {control} <small>{hint}</small>'
        '<em class="err">{fault}</em></p>',
    ),
    (
        "<dl>",
        "</dl>",
        '<div data-key="{key}"><dt><label for="{mark}">{label}{star}</label></dt><dd>'
        '{control}<div class="hint">{hint}</div><div class="err">{fault}</div></dd></div>',
    ),
]


def pick_random_labels(rng, layout, pools):
    """Gives each field a random label from its pool."""
    for key, pool in pools.items():
        layout["labels"][key] = rng.choice(pool)


def make_labels_unique(layout, *tables):
    """Makes the labels on each page unique, by giving a duplicate its pool's first unused label."""
    for table, pools in tables:
        seen = set()
        for key in layout[table]:
            name = layout["labels"].get(key, "")
            if name in seen:
                name = next((n for n in pools[key] if n not in seen), name + "2")
                layout["labels"][key] = name
            seen.add(name)


def shuffle_layout_lists(rng, layout, *names):
    for name in names:
        rng.shuffle(layout[name])


def randomise_ledger_layout(rng, layout):
    pick_random_labels(rng, layout, NAMES["ledger"])
    layout["rate"] = rng.choice(["month", "year"])
    rates = NAMES["rates_by_" + layout["rate"]]
    pick_random_labels(rng, layout, rates)
    shuffle_layout_lists(rng, layout, "list", "detail", "tabs", "notes", "repayments", "guarantors",
                         "notices")
    if "contract_no" not in layout["list"]:
        layout["list"].append("contract_no")
    layout.update(
        date=rng.choice(["digits", "slash"]),
        page_size=rng.choice([5, 10, 25]),
        detail_in=rng.choice(["page", "popup"]),
        detail_across=rng.choice([1, 2, 3, 4]),
        newest_first=rng.random() < 0.5,
    )
    pools = NAMES["ledger"] | rates | {"pick": ["选"]}
    make_labels_unique(
        layout,
        ("detail", pools),
        ("list", pools),
        ("notes", pools),
        ("repayments", pools),
        ("guarantors", pools),
        ("notices", pools),
    )
    for _, entries in layout["menu"]:
        for entry in entries:
            what = {layout["paths"]["list"]: "loans",
                    layout["paths"]["codes"]: "codes"}.get(entry[1])
            if what:
                entry[0] = rng.choice(NAMES["menu"][what])
    for kind, codes in layout["codes"].items():
        if kind != "base":
            first = rng.choice("ABCDEFGH")
            layout["codes"][kind] = {
                f"{first}{n:02d}": word for n, word in enumerate(codes.values(), 1)
            }
    layout["code_names"] = {
        kind: layout["labels"].get(kind, name) for kind, name in layout["code_names"].items()
    }


def randomise_archive_layout(rng, layout):
    pick_random_labels(rng, layout, NAMES["archive"])
    layout["reasons"] = ["内部审计", rng.choice(REASONS), "其他"]
    layout["target"], layout["name_charset"] = (
        rng.choice(["_blank", "_self"]),
        rng.choice(["utf-8", "gb18030"]),
    )
    shuffle_layout_lists(rng, layout, "list")


def randomise_customer_layout(rng, layout):
    pick_random_labels(rng, layout, NAMES["customer"])
    make_labels_unique(
        layout,
        *((t, NAMES["customer"] | {"act": [""]}) for t in ("list", "person", "firm", "address")),
    )
    layout.update(
        detail=rng.choice(["page", "drawer"]),
        row_height=rng.choice([36, 60]),
        hide_again_s=rng.choice([0, 6]),
    )
    layout["reasons"] = rng.choice([[], ["贷后管理", "诉讼", "其他"]])
    layout["labels"]["why"] = "请选择查看原因"
    shuffle_layout_lists(rng, layout, "tabs", "person", "firm", "address")
    act = layout["list"].pop()
    rng.shuffle(layout["list"])
    layout["list"].append(act)


def randomise_filing_layout(rng, layout):
    pick_random_labels(rng, layout, NAMES["filing"])
    if rng.random() < 0.6:
        layout["form_open"], layout["form_close"], layout["row"] = rng.choice(ROWS)
    for slot in layout["slots"]:
        slot["label"] = rng.choice(NAMES["slots"][slot["key"]])
    first, last = layout["steps"][:-1], layout["steps"][-1]
    rng.shuffle(first)
    layout["steps"] = [*first, last]
    for step in layout["steps"]:
        rng.shuffle(step["fields"])
        make_labels_unique({"labels": layout["labels"], "fields": step["fields"]},
                           ("fields", NAMES["filing"]))
    shuffle_layout_lists(rng, layout, "slots", "list", "party_fields")
    layout["amount_unit"] = rng.choice(["元", "万元"])
    layout["hints"]["amount"] = "单位：" + layout["amount_unit"]
    layout["labels"]["amount"] = layout["labels"]["amount"].replace("（元）", "")
    layout["court_by_city"], layout["cause_by_search"], layout["random_ids"], layout[
        "faults_beside"] = (rng.random() < 0.5 for _ in range(4))
    layout["notice_seconds"], layout["hours"] = 3, "00:00-23:59"


def write_random_layout(folder, seed):
    """Writes a random layout. Each system starts from one of the two built-in layouts."""
    rng = random.Random(seed)
    folder.mkdir(parents=True, exist_ok=True)
    randomisers = {
        "ledger": randomise_ledger_layout,
        "archive": randomise_archive_layout,
        "customer": randomise_customer_layout,
        "filing": randomise_filing_layout,
        "cases": lambda rng, layout: None,
    }
    for name, randomise in randomisers.items():
        layout = json.loads((LAYOUTS / rng.choice("12") / f"{name}.json").read_text("utf-8"))
        randomise(rng, layout)
        (folder / f"{name}.json").write_text(json.dumps(layout, ensure_ascii=False, indent=1),
                                             "utf-8")
    return folder
