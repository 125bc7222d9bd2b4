#include "app/litigation/import/case_gap.h"

#include "app/litigation/history/state/case_property.h"
#include "app/litigation/import/import_comparison.h"
#include "base/wiped_buf.h"
#include "base/words.h"
#include "compliance/personal_numbers.h"
#include "litigation/suit_field_schema.h"

#define GIVEN(value) x->given->values[value]

struct gap_search {
    struct imported_case *given;
    struct stored_case   *stored;
    struct import_row    *row;
};

static bool is_known(const struct gap_search *x, size_t value)
{
    return imported_case_has(x->given, value) ||
           (x->stored != NULL && imported_case_has(&x->stored->in_force, value));
}

/* A cell that cannot be read has its own fault, and is no gap. */
static bool is_unknown(const struct gap_search *x, size_t value)
{
    return !is_known(x, value) && !x->row->cells[value].is_wrong;
}

static void set_aside(const struct gap_search *x, size_t first, size_t last, const char *cause)
{
    for (size_t column = first; column <= last; column++) {
        if (x->row->cells[column].n > 0) x->row->cells[column].set_aside = cause;
        GIVEN(column) = "";
    }
}

/* --- the balance ------------------------------------------------------------------------------ */

/* An edited export may correct one figure of the stored balance, and repeat or omit the rest. */
static bool speaks_of_stored_balance(const struct gap_search *x)
{
    if (x->stored == NULL || !imported_case_has(&x->stored->in_force, COL_PRINCIPAL)) return false;
    const char *const *in_force = x->stored->in_force.values;
    if (GIVEN(COL_BALANCE_DAY)[0] != 0)
        return strcmp(GIVEN(COL_BALANCE_DAY), in_force[COL_BALANCE_DAY]) == 0;
    for (size_t value = COL_PRINCIPAL; value <= COL_DELAY; value++)
        if (import_comparison_of(GIVEN(value), (struct import_value){.text = in_force[value]}) !=
            VALUE_EQUAL)
            return false;
    return true;
}

/* A new case keeps a lone day, because it dates the total that was recovered. */
static void drop_incomplete_balance(const struct gap_search *x)
{
    const bool has_day = GIVEN(COL_BALANCE_DAY)[0] != 0,
               has_principal = GIVEN(COL_PRINCIPAL)[0] != 0;
    if ((has_day && has_principal) || speaks_of_stored_balance(x)) return;
    set_aside(x, COL_PRINCIPAL, COL_COSTS,
              has_principal ? "余额基准日不详：余额只存为备注，不计入欠款。"
                            : "本金不详：利息和费用只存为备注，不计入欠款。");
    for (size_t value = COL_RATE; value <= COL_DELAY; value++) GIVEN(value) = "";
    if (x->stored != NULL) GIVEN(COL_BALANCE_DAY) = "";
}

/* A ledger keeps the fees that the bank once advanced, long after they were paid back. */
static void drop_fees_of_paid_case(const struct gap_search *x)
{
    if (strcmp(GIVEN(COL_END), "执行完毕") != 0) return;
    if (imported_case_is_above_zero(x->given, COL_PRINCIPAL)) return;
    for (size_t fee = COL_FEE; fee <= COL_COSTS; fee++) {
        if (!imported_case_is_above_zero(x->given, fee)) continue;
        set_aside(x, fee, fee, "已执行完毕：诉讼费和其他费用只存为备注，不计入欠款。");
        GIVEN(fee) = "0.00";
    }
}

/* Only interest within the term bears compound interest, and one sum may hold more than that.
 * Without the principal's rate, no interest runs at all. */
static void drop_unusable_compound_rate(const struct gap_search *x)
{
    if (is_unknown(x, COL_RATE)) GIVEN(COL_COMPOUND_RATE) = "";
    if (imported_case_is_above_zero(x->given, COL_COMPOUND_RATE) &&
        imported_case_is_above_zero(x->given, COL_INTEREST) && is_unknown(x, COL_PENALTY))
        set_aside(x, COL_COMPOUND_RATE, COL_COMPOUND_RATE,
                  "罚息复利不详：暂不计算复利。请补填，没有的填 0。");
}

void case_gap_take_damages_out_of_costs(struct imported_case *given, const struct stored_case *s)
{
    const struct imported_case *last = &s->in_force;
    const char                 *day = given->values[COL_BALANCE_DAY];
    /* A 违约金 of 0 may have been paid, and would live on in the costs of an open debt. */
    const bool states_damages = imported_case_is_above_zero(given, COL_DAMAGES) ||
                                (imported_case_has(given, COL_DAMAGES) &&
                                 imported_case_is_above_zero(given, COL_PRINCIPAL));
    if (!states_damages || imported_case_has(given, COL_COSTS) ||
        imported_case_has(last, COL_DAMAGES) || !imported_case_is_above_zero(last, COL_COSTS) ||
        strcmp(day, last->values[COL_BALANCE_DAY]) < 0)
        return;
    if (strcmp(given->values[COL_DAMAGES], last->values[COL_COSTS]) == 0)
        given->values[COL_COSTS] = "0.00";
    else
        imported_case_fault(given, COL_COSTS,
                            "未填写：此前导入的其他费用 %s 元可能含违约金，系统无法区分。"
                            "请填写不含违约金的金额，没有的填 0；表中没有的，加一列“其他费用”",
                            last->values[COL_COSTS]);
}

/* --- parties ---------------------------------------------------------------------------------- */

static void keep_as_memo(struct import_cell *cell, const char *cause)
{
    if (cell->n > 0) cell->set_aside = cause;
    cell->n = 0;
}

static bool is_phone_number(const char *text)
{
    enum { SIZE_MIN = 7, SIZE_MOST = 20 };
    const size_t n = strlen(text);
    return n >= SIZE_MIN && n <= SIZE_MOST && strspn(text, "0123456789-") == n;
}

static void drop_unclear_phones(struct import_row *row, size_t names, size_t phones)
{
    struct import_cell *cell = &row->cells[phones];
    bool                is_clear = cell->n == row->cells[names].n;
    POOL_EACH(phone, *cell) is_clear &= (*phone)[0] == 0 || is_phone_number(*phone);
    if (!is_clear) keep_as_memo(cell, "电话不是每人一个完整的号码：只存为备注。");
}

/* Under 抵押物, a ledger may only say whether there is one. */
static void drop_unnamed_things(struct import_cell *things)
{
    bool is_named = true;
    POOL_EACH(thing, *things)
        is_named &= !spaced_list_contains_word(BYTES_LIT("有 是 否 信用 保证 抵押 质押"),
                                               bytes_str(*thing));
    if (!is_named) keep_as_memo(things, "不是担保物的名称");
}

void case_gap_set_aside_party_cells(struct import_row *row)
{
    drop_unnamed_things(&row->cells[COL_MORTGAGED]);
    drop_unnamed_things(&row->cells[COL_PLEDGED]);
    if (row->cells[COL_PARTY].n == 0 || row->cells[COL_PARTY_ROLE].n == 0)
        for (size_t column = COL_PARTY; column <= COL_PARTY_PHONE; column++)
            keep_as_memo(&row->cells[column],
                         "当事人是第三人，或名称、身份不详：只存为备注，不列为被告。");
    drop_unclear_phones(row, COL_BORROWERS, COL_BORROWER_PHONES);
    drop_unclear_phones(row, COL_GUARANTORS, COL_GUARANTOR_PHONES);
    drop_unclear_phones(row, COL_PARTY, COL_PARTY_PHONE);
}

/* --- steps and freezes ------------------------------------------------------------------------ */

static void drop_end_without_result(const struct gap_search *x)
{
    if (is_unknown(x, COL_END))
        set_aside(x, COL_ENDED, COL_ENDED, "执行结果不详：执行结束日只存为备注，请导入后登记。");
}

/* The appeal is entered all the same, so that the first judgment never passes for the last. */
static void warn_of_undated_appeal(const struct gap_search *x)
{
    const char *cause =
        "二审裁判日不详：补齐后才能起草执行申请书；撤回上诉的，请导入后撤销二审结果的登记。";
    if (!is_unknown(x, COL_APPEAL_DECIDED)) return;
    if (GIVEN(COL_APPEAL_RESULT)[0] != 0) x->row->cells[COL_APPEAL_RESULT].set_aside = cause;
    else if (GIVEN(CASE_APPEAL_NUMBER)[0] != 0 && imported_case_is_final(x->given))
        x->row->cells[COL_NUMBERS].set_aside = cause;
}

/* Returns the kind whose word the asset's name ends with, as 槐安路房产 does, or "". */
static const char *kind_in_name(const char *asset)
{
    const char *kind = "";
    size_t      longest = 0;
    for (const struct sheet_word *w = case_sheet_kind.columns[COL_ASSET_KINDS].words;
         w->stored != NULL; w++)
        for (const char *word = w->typed; *word != 0; word += strspn(word, " ")) {
            const struct bytes one = {(const uint8_t *)word, strcspn(word, " ")};
            word += one.n;
            if (one.n <= longest || !bytes_ends(bytes_str(asset), one)) continue;
            longest = one.n;
            kind = w->stored;
        }
    return kind;
}

static bool is_mask_of(const char *masked, const char *name, struct memory_pool *pool)
{
    DEFER(wiped_buf_fini) struct buf restored = {0};
    const enum gz_err e = personal_numbers_restore(bytes_str(masked), bytes_str(name), &restored);
    pool->has_failed |= e == GZ_MEMORY;
    return e == GZ_OK && bytes_equal_c_string(buf_bytes(&restored), name);
}

/* An export masks the numbers in an asset's name, and the name still means the stored asset. */
static void restore_masked_asset(const struct gap_search *x, struct imported_freeze *f)
{
    const char *masked = f->of[FREEZE_ASSET], *found = NULL;
    if (x->stored == NULL || strchr(masked, '*') == NULL) return;
    POOL_EACH(stored, case_property_list(x->stored->history)->entries) {
        const char *name = stored->name;
        if (stored->act != PROPERTY_FREEZE || !is_mask_of(masked, name, x->given->pool)) continue;
        if (found != NULL && strcmp(found, name) != 0)
            imported_case_fault(x->given, COL_ASSETS, "有几项财产脱敏后相同：请填写完整的号码");
        found = name;
    }
    if (found != NULL) f->of[FREEZE_ASSET] = pool_copy_string(x->given->pool, bytes_str(found));
}

static void complete_freezes(const struct gap_search *x)
{
    if (x->row->cells[COL_ASSETS].n == 0)
        set_aside(x, COL_FROZEN, COL_FROZEN_UNTIL, "查封财产不详：查封只存为备注，不提醒续封。");
    POOL_EACH(f, x->given->freezes) restore_masked_asset(x, f);
}

void case_gap_complete_new_freeze(struct imported_freeze *f)
{
    const char *name = f->of[FREEZE_ASSET];
    if (f->of[FREEZE_KIND][0] == 0) f->of[FREEZE_KIND] = kind_in_name(name);
    if (f->of[FREEZE_RANK][0] == 0 && words_any_in(bytes_str(name), WORDS("（轮候", "(轮候")))
        f->of[FREEZE_RANK] = RANK_WAITING;
}

/* A single value counts for all things of the row. */
void case_gap_set_aside_freeze_cells(struct import_row *row)
{
    const size_t things_n = row->cells[COL_ASSETS].n;
    for (size_t column = COL_ASSET_OWNERS; column <= COL_FREEZE_RANKS; column++) {
        struct import_cell *cell = &row->cells[column];
        if (cell->n != things_n && (cell->n != 1 || things_n == 0))
            keep_as_memo(cell, "所有人或轮候与查封财产无法逐项对应，只存为备注。");
    }
}

void case_gap_set_aside_freezes(struct imported_case *given, struct stored_case *stored,
                                struct import_row *row)
{
    complete_freezes(&(struct gap_search){given, stored, row});
}

void case_gap_set_aside(struct imported_case *given, struct stored_case *stored,
                        struct import_row *row)
{
    const struct gap_search x = {given, stored, row};
    drop_fees_of_paid_case(&x);
    drop_incomplete_balance(&x);
    drop_unusable_compound_rate(&x);
    drop_end_without_result(&x);
    warn_of_undated_appeal(&x);
    complete_freezes(&x);
}
