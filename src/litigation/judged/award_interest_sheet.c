#include "litigation/judged/award_interest_sheet.h"

#include "base/chinese_date.h"
#include "litigation/claim_interest_table_rows.h"
#include "litigation/court_document_generator.h"
#include "litigation/suit_claim_amounts.h"

static struct money money_from_fen_amount(fen amount)
{
    return money_of_fen((int64_t)amount);
}

static enum gz_err copy_text_to_arena(struct arena *arena, struct bytes text, struct bytes *out)
{
    uint8_t *copy = arena_alloc(arena, text.n);
    if (copy == NULL) return GZ_MEMORY;
    if (text.n > 0) memcpy(copy, text.p, text.n);
    *out = (struct bytes){copy, text.n};
    return GZ_OK;
}

/* --- building the rows of the interest calculation sheet -------------------------------------- */

static enum gz_err claim_step_to_sheet_row(const struct claim_table_row *step, struct arena *arena,
                                           struct suit_step *out)
{
    DEFER(buf_fini) struct buf formula = {0};
    *out = (struct suit_step){
        .kind = bytes_str(claim_table_row_kind_name(step->kind)),
        .name = step->name,
        .from = step->from,
        .to = step->to,
        .date = step->payment_date,
        .days = (uint64_t)step->days,
        .amount = money_from_fen_amount(step->amount < 0 ? -step->amount : step->amount)};
    if (step->kind == STEP_PAYMENT) {
        const struct claim_payment_split *s = &step->split;
        struct suit_split                *split = arena_alloc(arena, sizeof *split);
        if (split == NULL) return GZ_MEMORY;
        *split = (struct suit_split){.costs = money_from_fen_amount(s->costs),
                                     .interest = money_from_fen_amount(s->interest),
                                     .penalty = money_from_fen_amount(s->penalty),
                                     .compound = money_from_fen_amount(s->compound),
                                     .principal = money_from_fen_amount(s->principal)};
        out->split = split;
    }
    if (step->days == 0) return GZ_OK;
    TRY(claim_table_append_printed_formula(step, &formula));
    const struct bytes text = buf_bytes(&formula);
    return copy_text_to_arena(arena, bytes_slice(text, bytes_find(text, '=') + 2, text.n),
                              step->is_note_monthly ? &out->printed_formula : &out->formula);
}

static enum gz_err list_calculation_sheet_rows(const struct recalculated_claim *claim,
                                               struct arena *arena, struct suit_struct_array *out)
{
    const struct {
        const char *name;
        fen         amount;
    } deductions[] = {
        {"未到期的本金", claim->not_due.principal},  {"未到期的利息", claim->not_due.interest},
        {"超出请求的本金", claim->excess.principal}, {"超出请求的利息", claim->excess.interest},
        {"超出请求的罚息", claim->excess.penalty},   {"超出请求的复利", claim->excess.compound},
        {"超出请求的费用", claim->excess.costs}};
    struct claim_table_row_iterator steps = {.result = &claim->calculated};
    struct claim_table_row          step;
    size_t                          n = 0;
    while (claim_table_next_row(&steps, &step))
        if (++n > PAPER_ROWS_MAX) return GZ_LIMIT;
    struct suit_step *rows = arena_array(arena, n + COUNT_OF(deductions), sizeof *rows);
    if (rows == NULL) return GZ_MEMORY;
    steps = (struct claim_table_row_iterator){.result = &claim->calculated};
    for (n = 0; claim_table_next_row(&steps, &step); n++) {
        TRY(claim_step_to_sheet_row(&step, arena, &rows[n]));
        if (claim->found_balance.on.year != 0 && step.kind <= STEP_BOOKS)
            rows[n].formula = BYTES_LIT("本院认定");
    }
    for (size_t i = 0; i < COUNT_OF(deductions); i++)
        if (deductions[i].amount > 0)
            rows[n++] = (struct suit_step){.kind = BYTES_LIT("deduction"),
                                           .name = bytes_str(deductions[i].name),
                                           .amount = money_from_fen_amount(deductions[i].amount)};
    *out = (struct suit_struct_array){rows, n};
    return GZ_OK;
}

static enum gz_err prefix_note_number(struct bytes number, struct arena *arena, struct bytes *item)
{
    DEFER(buf_fini) struct buf text = {0};
    TRY(buf_addf(&text, "借据%.*s %.*s", (int)number.n, (const char *)number.p, (int)item->n,
                 (const char *)item->p));
    return copy_text_to_arena(arena, buf_bytes(&text), item);
}

/* Names each note as the complaint does, if there are several. Also removes the links from the
 * sheet's values to their source fields, which are in the bank's data. */
static enum gz_err adapt_rows_to_court(const struct recalculated_claim *claim,
                                       const struct bytes *notes, struct arena *arena,
                                       struct paper *sheet)
{
    enum { ITEM_COLUMN = 1 };
    struct claim_table_row_iterator steps = {.result = &claim->calculated};
    struct claim_table_row          step;
    struct court_document_row      *rows = arena_array(arena, sheet->rows_n, sizeof *rows);
    if (rows == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < sheet->rows_n; i++) {
        rows[i] = sheet->rows[i];
        rows[i].source_json_pointers.n = rows[i].value_origins_n = 0;
    }
    for (size_t i = 0; claim->calculated.notes_n > 1 && claim_table_next_row(&steps, &step); i++)
        if (step.note_number > 0)
            TRY(prefix_note_number(notes[step.note_number - 1], arena,
                                   &rows[i].cells[ITEM_COLUMN]));
    sheet->rows = rows;
    return GZ_OK;
}

/* --- writing the remarks below the interest sheet's table ------------------------------------- */

static enum gz_err add_remarks_on_extra_repayments(const struct recalculated_claim *claim,
                                                   struct buf                      *out)
{
    for (size_t i = 0; i < claim->facts.repayments_n; i++) {
        const struct claim_payment paid = claim->facts.repayments[i];
        const bool is_counted = date_to_days(paid.date) <= date_to_days(claim->counted_until);
        TRY(buf_add_all(out, "另认定", date_in_chinese(paid.date).text, "还款"));
        TRY(money_add_grouped(paid.amount, out));
        if (date_to_days(paid.date) < date_to_days(claim->first_unpaid_day))
            TRY(buf_add_str(out, "元，已计入认定的余额。\n"));
        else TRY(buf_add_str(out, is_counted ? "元，已计入本表。\n" : "元，未计入本表。\n"));
    }
    return GZ_OK;
}

static enum gz_err add_remarks_on_rate_and_maturity(const struct recalculated_claim *claim,
                                                    struct buf                      *out)
{
    const struct judge_findings_of_fact *facts = &claim->facts;
    char                                 rate[RATE_TEXT_SIZE];
    if (facts->has_rate)
        TRY(buf_add_all(out, "年利率按认定的", rate_format_as_percent(facts->rate, rate),
                        "%计算。\n"));
    if (facts->has_penalty_rate)
        TRY(buf_add_all(out, "罚息年利率按认定的",
                        rate_format_as_percent(facts->penalty_rate, rate), "%计算。\n"));
    const bool is_adjusted =
        facts->has_rate || facts->has_penalty_rate || facts->acceleration == ACCELERATION_MOVED;
    if (is_adjusted && claim->books_on.year != 0)
        TRY(buf_add_str(out, "认定的利率和到期日只用于账面余额日以后。\n"));
    if (claim->is_penalty_assumed) TRY(buf_add_str(out, "罚息利率暂按合同利率上浮50%计算。\n"));
    if (facts->refuses_compound) TRY(buf_add_str(out, "复利不予支持。\n"));
    if (claim->accelerated_on.year != 0)
        return buf_add_all(out, "借款按", date_in_chinese(claim->accelerated_on).text,
                           "提前到期计算。\n");
    return claim->has_open_term ? buf_add_str(out, "借款不按提前到期计算，仅计入已到期的各期。\n")
                                : GZ_OK;
}

/* Appends a remark that states how much was claimed as penalty interest but is awarded as ordinary
 * or compound interest. The judge must know where an awarded item exceeds the item claimed. */
static enum gz_err explain_penalty_awarded_as_interest(const struct recalculated_claim *claim,
                                                       struct buf                      *out)
{
    if (claim->converted_penalty == 0) return GZ_OK;
    TRY(buf_add_all(out, "截至", date_in_chinese(claim->claimed_until).text,
                    "的期内利息及复利中的"));
    TRY(money_add_grouped(money_from_fen_amount(claim->converted_penalty), out));
    return buf_add_str(out, "元，原告按罚息请求；三项合计未超出请求。\n");
}

static enum gz_err add_remarks_on_continuing_interest(const struct judgment_award *award,
                                                      struct buf                  *out)
{
    char rate[RATE_TEXT_SIZE];
    for (size_t i = 0; i < award->accruals_n; i++) {
        const struct awarded_continuing_interest *a = &award->accruals[i];
        TRY(buf_add_all(out, "自", date_in_chinese(award->accrues_from).text,
                        "起至实际清偿之日止，",
                        a->base_kind == ACCRUES_ON_PRINCIPAL ? "罚息以本金" : "复利以期内利息"));
        TRY(money_add_grouped(money_from_fen_amount(a->base), out));
        TRY(buf_addf(out, "元为基数，按年利率%s%%计算，一年按%d日计。\n",
                     rate_format_as_percent(a->rate, rate), award->day_base));
    }
    return GZ_OK;
}

static enum gz_err write_interest_sheet_footer(const struct recalculated_claim *claim,
                                               const struct judgment_award     *award,
                                               struct arena *arena, struct bytes *out)
{
    DEFER(buf_fini) struct buf text = {0};
    TRY(buf_add_str(&text, "本表依据原告提交并通过核验的记录计算。\n"));
    if (claim->found_balance.on.year != 0)
        TRY(buf_add_all(&text, "以本院认定的", date_in_chinese(claim->books_on).text,
                        "的余额为基础。\n"));
    else if (claim->books_on.year != 0) TRY(buf_add_str(&text, BOOKS_UNCHECKED_WORDS "。\n"));
    TRY(add_remarks_on_extra_repayments(claim, &text));
    TRY(add_remarks_on_rate_and_maturity(claim, &text));
    TRY(explain_penalty_awarded_as_interest(claim, &text));
    TRY(add_remarks_on_continuing_interest(award, &text));
    text.n--;
    return copy_text_to_arena(arena, buf_bytes(&text), out);
}

enum gz_err award_interest_sheet_make(const struct recalculated_claim *claim,
                                      const struct judgment_award     *award,
                                      struct award_sheet_names names, struct arena *arena,
                                      struct paper *out)
{
    DEFER(buf_fini) struct buf head = {0};
    const struct bytes         none = {0};
    struct suit_result         result = {.total = money_from_fen_amount(claim->total)};
    const struct suit_derived  derived = {.last = claim->counted_until};
    const struct suit_facts    facts = {
        .result = &result, .derived = &derived, .notes.n = claim->calculated.notes_n};
    struct document_template form;
    struct template_error    fault;
    struct paper             sheet;
    assert(recalculated_claim_has_amounts(claim));
    TRY(list_calculation_sheet_rows(claim, arena, &result.steps));
    TRY(document_template_load(PAPER_INTEREST, none, none, arena, &form, &fault));
    TRY(document_make_for_suit(PAPER_INTEREST, &form, &facts, arena, &sheet, &fault));
    TRY(adapt_rows_to_court(claim, names.notes, arena, &sheet));
    if (names.case_number[0] != 0) TRY(buf_add_all(&head, "案号：", names.case_number, "　"));
    TRY(buf_add(&head, sheet.head));
    TRY(copy_text_to_arena(arena, buf_bytes(&head), &sheet.head));
    TRY(write_interest_sheet_footer(claim, award, arena, &sheet.foot));
    sheet.title = BYTES_LIT("利息计算表（法院重算）");
    *out = sheet;
    return GZ_OK;
}
