#include "app/litigation/history/acts/told_debt.h"

#include <string.h>

#include "app/litigation/history/acts/stored_papers.h"
#include "app/operative_part_json.h"
#include "host/json_path.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "store/litigation/motion_row.h"

enum gz_err told_debt_note(json_t *motion_text, enum debt_standing standing,
                           struct dated_sums payments)
{
    return json_put(motion_text, "told",
                    json_pack("[i, o]", (int)standing, dated_amounts_encode(payments)));
}

/* --- the applications of earlier releases ----------------------------------------------------- */

/* Those releases stored the debt only as a row of the sheet, in these words. */
#define OLD_SHEET_TITLE "执行标的计算表"
#define OLD_CONTRACT    "合同编号："
#define OLD_PROVISIONAL "本表为暂计"
enum { OLD_ITEM_CELL = 1, OLD_AMOUNT_CELL = 5 };

static bool is_old_total(const char *item)
{
    return item != NULL && (strcmp(item, "尚欠合计") == 0 || strcmp(item, "申请执行的合计") == 0);
}

/* The cell reads like "1,234.00元". */
static int64_t fen_of_old_cell(struct bytes cell)
{
    int64_t sum = 0;
    for (size_t i = 0; i < cell.n; i++)
        if (cell.p[i] >= '0' && cell.p[i] <= '9') sum = sum * 10 + (cell.p[i] - '0');
    return sum;
}

static void read_old_sheet(json_t *paper, struct memory_pool *pool, struct told_debt *out)
{
    const char *title, *head, *foot;
    json_t     *rows;
    if (json_unpack(paper, "{s:s, s:s, s:s, s:o}", "title", &title, "head", &head, "foot", &foot,
                    "rows", &rows) != 0 ||
        strcmp(title, OLD_SHEET_TITLE) != 0 || strstr(foot, OLD_PROVISIONAL) != NULL)
        return;
    JSON_EACH(row, rows) {
        if (!is_old_total(json_string_value(json_array_get(row, OLD_ITEM_CELL)))) continue;
        const struct told_total sheet = {
            pool_copy_string(pool, bytes_str(head)),
            fen_of_old_cell(json_string_bytes(json_array_get(row, OLD_AMOUNT_CELL)))};
        POOL_APPEND(pool, out->sheets, &sheet);
        return;
    }
}

int64_t told_debt_total_of(const struct told_debt *told, const char *contract_no)
{
    POOL_EACH(sheet, told->sheets) {
        const char *named = strstr(sheet->head, OLD_CONTRACT);
        if (named == NULL) continue;
        named += strlen(OLD_CONTRACT);
        if (bytes_starts(bytes_str(named), bytes_str(contract_no)) &&
            bytes_starts(bytes_str(named + strlen(contract_no)), BYTES_LIT("　")))
            return sheet->total;
    }
    const bool is_own = told->sheets.n == 1 &&
                        strstr(told->sheets.all->head, OLD_CONTRACT) == NULL &&
                        strcmp(told->contract_no, contract_no) == 0;
    return is_own ? told->sheets.all->total : -1;
}

/* --- the newest paper ------------------------------------------------------------------------- */

static enum gz_err read_paper(const struct loaded_suit *suit, const char *reference,
                              struct memory_pool *pool, struct told_debt *out)
{
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(suit->bank->gate);
    DEFER(json_unref) json_t              *motion = NULL;
    bool                                   is_sent;
    TRY(stored_motion_read(suit, reference, &is_sent, &motion));
    const json_t *told = json_path_get(motion, "text/told");
    out->standing = (enum debt_standing)json_integer_value(json_array_get(told, 0));
    out->is_from_earlier_release = told == NULL;
    (void)dated_amounts_decode(json_array_get(told, 1), pool, &out->payments);
    if (told != NULL) return GZ_OK;
    JSON_EACH(paper, json_path_get(motion, "text/papers")) read_old_sheet(paper, pool, out);
    return GZ_OK;
}

static bool tells_debt(const struct motion_head *head)
{
    return motion_state_is_at_court(head->state) &&
           (strcmp(head->kind, "enforcement") == 0 || strcmp(head->kind, STATEMENT_KIND) == 0);
}

enum gz_err told_debt_read_newer(const struct litigation_context *l, struct told_loan loan,
                                 struct memory_pool *pool, struct told_debt *out)
{
    DEFER(suit_fini) struct suit               row = {0};
    DEFER(loaded_suit_fini) struct loaded_suit suit = loaded_suit_init(l->bank, l->db, &row);
    DEFER(motion_row_fini) struct motion_row   motion = {0};
    DEFER(buf_fini) struct buf                 list = {0};
    const struct motion_head                  *heads, *newest = NULL;
    TRY(suit_get(l->db, bytes_str(loan.suit), &row));
    TRY(motion_heads_of_suit(l->db, row.id, &list));
    for (size_t i = 0, n = motion_summaries_as_array(&list, &heads); i < n; i++)
        if (tells_debt(&heads[i])) newest = &heads[i];
    if (newest == NULL) return GZ_OK;
    TRY(motion_row_get(l->db, bytes_str(newest->reference), &motion));
    if (motion.drafted_ms < out->drafted_ms) return GZ_OK;
    struct told_debt told = {motion.drafted_ms, .contract_no = loan.contract_no};
    TRY(read_paper(&suit, newest->reference, pool, &told));
    *out = told;
    return pool_check_for_failed_allocation(pool);
}
