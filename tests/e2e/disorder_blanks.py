"""The lives of test_disorder.py whose ledger leaves days blank. The twin's ledger has them all, and
rule 13 compares the two."""
from disorder_appeals import number_of
from disorder_imports import ImportedLife
from disorder_lives import ENFORCED, START, step

BLANKS_FROM = 5001  # the number of the first of these lives
ENFORCING = "enforced"
BLANKS_COVERING = [{"生效日", "履行期限届满日", "查封日"},
                   {ENFORCING, "起诉日", "立案日", "裁判日", "生效日", "履行期限届满日",
                    "申请执行日"}]
OF_BLANKS = sorted(set().union(*BLANKS_COVERING))


class BlankedLife(ImportedLife):
    rules = (13,)

    def draw_story(self, rng):
        place = self.number - BLANKS_FROM
        return "blanks", BLANKS_COVERING[place] if place < len(BLANKS_COVERING) else {
            one for one in OF_BLANKS if rng.random() < 0.5}

    def tell_story(self, _parties, _rng):
        return [step("import_suit", ENFORCED)]

    def edit_ledger(self, row):
        """Its number shows an enforcement, and its paper a decision, even without their days."""
        row |= {"结案方式": "判决", "查封财产": "工资账户", "财产种类": "存款", "查封日": START}
        row |= {"执行案号": number_of(self, "02执")} if ENFORCING in self.disorders else {
            "申请执行日": ""}
        return {column: "" if column in self.disorders and not self.is_twin else value
                for column, value in row.items()}


def make_blanked_life(number, seed):
    life = BlankedLife(number, seed)
    life.twin = BlankedLife(number, seed, is_twin=True)
    return life
