#include "api/litigation/progress/deadline_view.h"

#include <string.h>

#include "api/litigation/progress/deadline_suits.h"
#include "app/litigation/board/row_motion.h"
#include "app/litigation/deadline/deadline_rows.h"
#include "app/litigation/history/debt_json.h"
#include "app/litigation/history/entered_events.h"
#include "app/litigation/history/entered_form.h"
#include "app/litigation/history/suit_progress.h"
#include "app/loan/loan_claim.h"
#include "base/wiped_buf.h"
#include "host/json_object_of.h"
#include "host/json_ref.h"
#include "litigation/deadline/deadline_code.h"
#include "store/litigation/motion_row.h"

/* LAW 保全规定#23 */
#define LIFT_FREEZE "仍有财产被查封、冻结：请立即申请法院解除，否则须赔偿损失（保全规定第23条）。"

/* --- rows ------------------------------------------------------------------------------------- */

static json_t *row_json(const struct loan_history *history, const json_t *row)
{
    json_t     *shown = json_deep_copy(row), *value;
    const char *name;
    void       *next;
    json_object_set_new(shown, "party", entered_words(history, row, entered_member_of("party")));
    json_object_set_new(shown, "thing", entered_words(history, row, entered_member_of("thing")));
    if (json_is_string(json_object_get(row, "suit")))
        json_object_set_new(
            shown, "suit_name",
            json_string(deadline_suit_words(history, json_member_str(row, "suit"))));
    json_object_foreach_safe(shown, next, name, value) if (json_is_null(value))
        json_object_del(shown, name);
    return shown;
}

/* "民事上诉状：待复核", where a motion is written for the row. NULL: none is. */
static json_t *motion_words(struct db *db, const struct loan_history *history, const json_t *row)
{
    DEFER(suit_fini) struct suit s = {0};
    DEFER(buf_fini) struct buf   heads = {0};
    const struct row_motion     *m = row_motion_of(history, row);
    if (m == NULL || suit_get(db, bytes_str(deadline_row_suit(row)), &s) != GZ_OK ||
        motion_heads_of_suit(db, s.id, &heads) != GZ_OK)
        return NULL;
    const struct motion_progress p = motion_progress_of(&heads);
    const enum motion_state      state = motion_progress_in_hand(&p, m->kind);
    if (state != 0)
        return json_sprintf("%s：%s。以法院收件为准。", motion_kind_title(m->kind),
                            motion_state_label(state));
    return motion_progress_has_renewal(&p, row) ? json_string("已提交保全申请，法院尚未告知续行。")
                                                : NULL;
}

/* Takes words over. The link to the form leads to the motion instead. */
static void set_written_motion(json_t *words, const json_t *row, json_t *shown)
{
    json_t *first = json_array_get(json_object_get(shown, "acts"), 0);
    if (json_object_set_new(shown, "motion", words) != 0 || !json_member_is(first, "key", "motion"))
        return;
    json_object_set_new(first, "name", json_string("查看申请"));
    json_object_set_new(first, "to", json_sprintf("/suits/%s?view=course", deadline_row_suit(row)));
}

static json_t *rows_json(struct db *db, const struct deadline_offer *o)
{
    json_t *list = json_array();
    JSON_EACH(row, o->loan->rows) {
        json_t *shown = row_json(o->loan->history, row);
        json_object_set_new(shown, "acts", deadline_acts_of_row(o, row));
        set_written_motion(motion_words(db, o->loan->history, row), row, shown);
        json_array_append_new(list, shown);
    }
    return list;
}

/* suit NULL: of any. */
static bool has_row(const json_t *rows, const char *code, const char *suit)
{
    JSON_EACH(row, rows)
        if (json_member_is(row, "code", code) &&
            (suit == NULL || json_member_is(row, "suit", suit)))
            return true;
    return false;
}

/* --- what was entered ------------------------------------------------------------------------- */

static json_t *person_json(struct db *db, const char *account)
{
    struct account a;
    return json_string(account_get(db, bytes_str(account), &a) == GZ_OK ? a.person : "");
}

/* Borrowed; NULL: the row has gone, or has begun anew since. */
static const json_t *find_row_of(const json_t *rows, const struct entered_entry *entry)
{
    for (size_t i = 0; i < json_array_size(rows); i++)
        if (entered_event_is_of_row(entry->members, json_array_get(rows, i)))
            return json_array_get(rows, i);
    return NULL;
}

enum gz_err deadline_say_members(const struct loan_history  *history,
                                 const struct entered_entry *entry, struct buf *out)
{
    struct bytes rest = bytes_str(entry->form->members);
    for (struct entered_place at; entered_next_place(&rest, &at);) {
        const char               *key = at.member->key;
        DEFER(json_unref) json_t *words = entered_words(history, entry->members, at.member);
        const bool                is_suit = strcmp(key, "suit") == 0;
        if (words == NULL && strcmp(key, "buyer") == 0)
            TRY(buf_add_all(out, out->n == 0 ? "" : "，", "未写明受让人"));
        if (words == NULL || strcmp(key, "on") == 0 || strcmp(key, "code") == 0) continue;
        if (is_suit && history->suits.n < 2) continue;
        TRY(buf_add_all(out, out->n == 0 ? "" : "，", is_suit ? "诉讼" : at.label, " ",
                        is_suit ? deadline_suit_words(history, json_string_value(words))
                                : json_string_value(words)));
    }
    return GZ_OK;
}

json_t *deadline_entry_title(const struct entered_entry *entry)
{
    const char        *title = entry->form->title;
    enum deadline_code code;
    return deadline_code_find(bytes_str(entry->code), &code)
               ? json_sprintf("%s：%s", title, deadline_wording(code)->kind)
               : json_string(title);
}

static json_t *entry_json(struct db *db, const struct deadline_offer *o,
                          const struct entered_entry *entry)
{
    static const char *const states[] = {"counts", "replaced", "taken_back", "waits", "sent_back"};
    DEFER(wiped_buf_fini) struct buf says = {0}, misfit = {0};
    DEFER(json_unref) json_t        *read = NULL;
    if (deadline_say_members(o->loan->history, entry, &says) != GZ_OK) return NULL;
    const bool fits =
        entered_read_stored(o->loan->history, entry->members, &read, &misfit) == GZ_OK;
    return JSON_OBJECT_OF(
        PUT("record", entry->record), PUT("on", json_string(day_text(entry->on).text)),
        PUT("title", deadline_entry_title(entry)), PUT("says", buf_bytes(&says)),
        PUT("state", states[entry->state]), PUT_IF(entry->reason[0] != 0, "reason", entry->reason),
        PUT("by", person_json(db, entry->by)), PUT_IF(entry->scan[0] != 0, "scan", entry->scan),
        PUT_IF_ANY("misfit", fits ? NULL : json_stringn((const char *)misfit.p, misfit.n)),
        PUT_IF(entry->answered_by != NULL, "answer",
               json_pack("{s:o, s:s}", "by", person_json(db, entry->answered_by), "reason",
                         entry->answer_reason)),
        PUT("acts", deadline_acts_of_entry(o, entry)));
}

json_t *deadline_waiver_json(struct db *db, const struct deadline_offer *o,
                             const struct entered_entry *entry)
{
    const struct loan_history *history = o->loan->history;
    const bool                 is_status = entry->status != NULL;
    const json_t              *row = is_status ? NULL : find_row_of(o->loan->rows, entry);
    const struct known_sum     owed = debt_total(history, NULL, history->day);
    return json_pack("{s:s, s:s, s:o*, s:o, s:o*, s:b}", "loan", o->loan->facts.matter, "borrower",
                     history->borrower, "total", owed.is_known ? json_of_money(owed.sum) : NULL,
                     "entry", entry_json(db, o, entry), "row",
                     row == NULL ? NULL : row_json(history, row), "is_status", is_status);
}

/* --- what a suit leaves open ------------------------------------------------------------------ */

static void add_question(json_t *list, const char *suit, const char *title, const char *says,
                         json_t *acts)
{
    json_array_append_new(list, json_pack("{s:s, s:s, s:s, s:o}", "suit", suit, "title", title,
                                          "says", says, "acts", acts));
}

static bool is_any_suit_going(const struct loan_history *history)
{
    POOL_EACH(suit, history->suits)
        if (suit_progress_last(history, suit->reference, ON(FILED)) &&
            suit_progress_end(history, suit->reference) == NULL)
            return true;
    return false;
}

/* Without the day on which a judgment came into force no row tells when enforcement is too late. */
static bool lacks_day_in_force(const struct loan_deadlines *loan, const char *suit)
{
    static const char *const signs[] = {"judgment", "appeal", "appeal_trial", "retrial", "enforce"};
    for (size_t i = 0; i < COUNT_OF(signs); i++)
        if (has_row(loan->rows, signs[i], suit)) return false;
    const json_t *row;
    size_t        i;
    json_array_foreach(loan->rows, i, row)
        if (json_member_is(row, "code", "limitation") && json_member_is(row, "suit", suit))
            return suit_progress_last(loan->history, suit, ON(DECIDED) | ON(DECISION_SERVED)) !=
                   NULL;
    return false;
}

/* What the court has left unsaid, or said so that it cannot be counted from. */
static void add_docket_doubts(const struct deadline_offer *o, const char *reference, json_t *known,
                              json_t *list)
{
    const struct loan_history *history = o->loan->history;
    const struct history_suit *suit = loan_history_suit(history, reference);
    const struct loan_event   *asked = suit_progress_last(history, reference, ON(SUPPLEMENT_DUE));
    if (has_row(o->loan->rows, "supplement", reference) && asked != NULL &&
        day_number(asked->until) == day_number(suit->course.assumed_until))
        add_question(list, reference, "请确认补正期限",
                     "法院未写明补正期限，暂按七日计算。请向法院确认后登记。",
                     deadline_acts_named(o, "supplement_due", known));
    if (suit->course.unread > 0 && suit_progress_end(history, reference) == NULL)
        add_question(list, reference, "请核对流程记录",
                     "法院推送的流程记录中有无法识别的节点，可能遗漏期限。请对照法院文书补录。",
                     deadline_acts_named(o, "served proof_due hearing decision_served", known));
}

static json_t *questions_json(const struct deadline_offer *o)
{
    const struct loan_history *history = o->loan->history;
    json_t                    *list = json_array();
    bool                       is_frozen = has_row(o->loan->rows, "renew", NULL) &&
                     !has_row(o->loan->rows, "sue", NULL) && !is_any_suit_going(history);
    POOL_EACH(suit, history->suits) {
        const char               *reference = suit->reference;
        DEFER(json_unref) json_t *known = json_pack("{s:s}", "suit", reference);
        add_docket_doubts(o, reference, known, list);
        deadline_suits_ask_unserved(o, reference, list);
        deadline_suits_ask_overruled(o, reference, list);
        if (suit->is_end_unknown)
            add_question(list, reference, "请登记结案方式",
                         "法院告知本案已结案，但未说明结案方式。登记后方可计算上诉和执行的期限。",
                         deadline_acts_named(o, "decided effective withdrawn dismissed", known));
        else if (suit->effect_due_on.year != 0)
            add_question(list, reference, "请确认调解书生效日",
                         "调解书自最后一方签收起生效。登记前无法判断对方是否逾期，也不能申请执行。",
                         deadline_acts_named(o, "effective", known));
        else if (lacks_day_in_force(o->loan, reference))
            add_question(
                list, reference, "请确认判决生效日",
                "判决生效日尚不明确。登记生效日或各方收到判决书的日期后，方可计算申请执行的期限。",
                deadline_acts_named(o, "effective decision_served appeal_accepted", known));
        if (!is_frozen || suit_progress_end(history, reference) == NULL) continue;
        add_question(list, reference, "请申请解除保全", "诉讼已结束，" LIFT_FREEZE,
                     deadline_acts_named(o, "released", known));
        is_frozen = false;
    }
    return list;
}

/* Those that ended without a judgment, and by what. */
static json_t *ends_json(const struct loan_history *history)
{
    json_t *ends = json_object();
    POOL_EACH(suit, history->suits) {
        const char              *reference = suit->reference;
        const struct loan_event *end = suit_progress_end(history, reference);
        if (end == NULL) continue;
        json_object_set_new(ends, reference,
                            json_pack("{s:s, s:s}", "on", day_text(end->on).text, "title",
                                      entered_form_of(event_shapes[end->kind].name)->title));
    }
    return ends;
}

json_t *deadline_view_json(struct db *db, const struct deadline_offer *o)
{
    json_t *entered = json_array();
    POOL_EACH(entry, o->loan->entries) json_array_append_new(entered, entry_json(db, o, entry));
    return json_pack("{s:s, s:o, s:o, s:o, s:o, s:o, s:o}", "loan", o->loan->facts.matter, "rows",
                     rows_json(db, o), "asks", questions_json(o), "ends",
                     ends_json(o->loan->history), "suits", deadline_suits_json(db, o->loan),
                     "entered", entered, "acts", deadline_acts_all(o));
}

enum gz_err deadline_withdrawn_json(const struct loan_deadlines *loan, const char *suit,
                                    json_t **out)
{
    DEFER(json_unref) json_t *rows = NULL;
    const struct loan_event   more = {EVENT_WITHDRAWN, loan->today, .suit = bytes_str(suit)};
    TRY(deadline_rows_of(loan->history, loan->today, &more, &rows));
    json_t *list = json_array();
    for (size_t i = 0; i < json_array_size(rows); i++)
        if (json_member_is(json_array_get(rows, i), "who", "bank"))
            json_array_append_new(list, row_json(loan->history, json_array_get(rows, i)));
    *out = json_pack("{s:o, s:s*, s:s*}", "rows", list, "stop",
                     suit_progress_is_appealed(loan->history, suit) ? suit_progress_stop : NULL,
                     "says", has_row(rows, "renew", NULL) ? "撤诉后，" LIFT_FREEZE : NULL);
    return *out == NULL ? GZ_MEMORY : GZ_OK;
}
