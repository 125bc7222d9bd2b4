#include "app/litigation/judged/deduction_question.h"

#include <stdio.h>
#include <stdlib.h>

#include "app/litigation/history/debt/money_received_for_suit.h"
#include "app/litigation/history/debt/whole_payments.h"
#include "app/litigation/history/settle/booked_payments.h"
#include "app/litigation/history/settle/payment_places.h"
#include "app/litigation/history/state/upgrade_mark.h"
#include "app/operative_part_json.h"
#include "app/placements_json.h"
#include "base/chinese_date.h"
#include "base/refusal.h"
#include "base/wiped_buf.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"

#define CHANGED "还款记录在页面打开后有变化，或已由他人确认：请刷新页面，重新核对"

/* One record cannot hold more answers. The other bookings are asked about next. */
enum { ASKED_MAX = 120, UNLISTED_MAX = 60 };

/* --- what is asked ---------------------------------------------------------------------------- */

static struct deduction_question question_about(struct placed_start placed, struct bookings asked,
                                                bool may_review, struct memory_pool *pool)
{
    struct deduction_question q = {placed, .record = ""};
    const struct bookings     payments = bookings_join(asked, pool);
    POOL_EACH(whole, payments) {
        if (whole->day <= placed.reviewed_until && !may_review) {
            q.left_to_reviewer++;
            continue;
        }
        if (q.asked.n > 0 && q.asked_parts.n + whole->further_parts_n >= ASKED_MAX) continue;
        POOL_APPEND(pool, q.asked, whole);
        POOL_EACH(b, asked)
            if (bookings_are_one_payment(*b, *whole)) POOL_APPEND(pool, q.asked_parts, b);
    }
    POOL_EACH(line, placed.places.lines)
        if (bookings_may_take_line(line)) POOL_APPEND(pool, q.open_parts, line);
    q.open = bookings_join_lines(q.open_parts, pool);
    return q;
}

struct deduction_question deduction_question_of_part(const struct decided_suit_context *s,
                                                     const struct operative_part       *part,
                                                     struct memory_pool                *pool)
{
    const struct placed_start placed =
        payment_places_try_part(s->debt->suit, &s->debt->claim, part,
                                days_since_1970_or_zero(decided_suit_day_of_entry(s)), NULL, pool);
    if (placed.start.is_complete) return (struct deduction_question){placed, .record = ""};
    struct deduction_question q =
        question_about(placed, payment_places_asked(&placed, pool), false, pool);
    q.asks_for_lines = true;
    return q;
}

bool deduction_question_may_correct(const struct suit_in_history  *suit,
                                    const struct received_payment *m)
{
    if (suit->built->places == NULL || suit->built->places->newest.is_balance || m->amount == 0)
        return false;
    if (upgrade_mark_is_paid(&suit->upgrade) || m->place == PAYMENT_UNPLACED ||
        m->place == PAYMENT_ASKED)
        return false;
    return m->place != PAYMENT_AFTER_SUMS ||
           received_payment_day_after(m, 0) <= suit->built->places->newest.start.made_on;
}

struct deduction_question deduction_question_of_case(const struct decided_suit_context *s,
                                                     const struct account *who, const char *payment,
                                                     struct memory_pool *pool)
{
    const struct suit_in_history  *suit = s->debt->suit;
    const struct received_payment *m = booked_payments_find(suit, payment);
    struct bookings                asked = {0};
    if (suit->built->places == NULL || suit->built->places->entry == NULL)
        return (struct deduction_question){.record = ""};
    const struct placed_start *placed = &suit->built->places->newest;
    if (payment[0] == 0) asked = payment_places_asked(placed, pool);
    POOL_EACH(b, suit->built->places->books.all) {
        const struct received_payment *part = booked_payments_find(suit, b->record);
        if (m != NULL && part != NULL && whole_payment_has_both(m, part) &&
            part->place == m->place && deduction_question_may_correct(suit, part))
            POOL_APPEND(pool, asked, b);
    }
    struct deduction_question q =
        question_about(*placed, asked, account_role_allows(who, ACT_SUIT_CONFIRM), pool);
    q.record = suit->built->places->entry->record;
    q.asks_for_lines = placed->lacks_lines && payment[0] == 0;
    return q;
}

/* --- the words -------------------------------------------------------------------------------- */

static enum gz_err name_lines(const char *before, struct deducted_lines lines, const char *after,
                              struct buf *out)
{
    POOL_EACH(line, lines) {
        TRY(buf_add_str(out, line == lines.all ? before : "、"));
        TRY(payment_places_name_line(line, out));
    }
    return buf_add_str(out, lines.n > 0 ? after : "");
}

static enum gz_err describe_question(const struct deduction_question *q, struct buf *out)
{
    TRY(name_lines("已扣除的", q->open, "不在账上，或未全部入账，可能记在其他日期。", out));
    if (q->asked.n > 0) {
        TRY(buf_add_all(out, q->placed.is_balance ? "核定的余额" : "文书的金额",
                        "是否已扣除下列还款："));
        TRY(payment_places_name_bookings(q->asked, ASKED_MAX, out));
        TRY(buf_add_str(out, "？未扣除的，系统从欠款中扣除。"));
    } else if (q->asks_for_lines) {
        TRY(buf_add_str(
            out, "除起诉时已计入的以外，文书的金额是否扣除了还款，如被告凭收据证明的还款？"));
    }
    if (q->left_to_reviewer == 0) return GZ_OK;
    return buf_addf(out, "%s %zu 笔较早的还款，须由复核人确认。", out->n > 0 ? "另有" : "有",
                    q->left_to_reviewer);
}

json_t *deduction_question_says(const struct deduction_question *q)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    return describe_question(q, &text) == GZ_OK ? json_of_bytes(buf_bytes(&text)) : NULL;
}

json_t *deduction_question_with(const struct deduction_question *q)
{
    const struct debt_stop_key digest = payment_places_digest(&q->placed, q->record);
    return json_pack("{s:s}", "asked", digest.text);
}

/* --- the form --------------------------------------------------------------------------------- */

/* The codes of the answers. A payment's answer may also be a line's key. */
#define NOT_DEDUCTED "not_deducted"
#define DEDUCTED     "deducted"
#define SINGLY       "singly"
#define ALL_LINES    "lines"

/* A single booking needs no answer for all. */
static bool has_answer_for_all(const struct deduction_question *q)
{
    return q->asks_for_lines || q->asked.n > 1;
}

static const char *word_for_singly(const struct deduction_question *q)
{
    return q->asked.n == 0 ? "有" : q->asks_for_lines ? "其他情形，逐笔填写" : "逐笔确认";
}

/* Beside an open line, a deducted booking must say whether it is that line. */
static void ask_about_all(struct form *form, const struct deduction_question *q)
{
    struct form_choice choices[4] = {{q->asked.n == 0     ? "没有"
                                      : q->asks_for_lines ? "没有扣除还款"
                                                          : "均未扣除",
                                      NOT_DEDUCTED}};
    size_t             n = 1;
    if (q->asked.n > 0 && q->open.n == 0)
        choices[n++] =
            (struct form_choice){q->asks_for_lines ? "只扣除了上列还款" : "均已扣除", DEDUCTED};
    choices[n] = (struct form_choice){word_for_singly(q), SINGLY};
    form_declare_and_read_field(
        form, &(struct form_field){"deduction", "已扣除的还款", TYPED_CHOICE, .choices = choices},
        NULL);
}

struct payment_field_key {
    char text[32];
};
static struct payment_field_key key_of_payment(const struct deduction_question *q,
                                               const struct booking            *b)
{
    struct payment_field_key key;
    (void)snprintf(key.text, sizeof key.text, "payment.%td", b - q->asked.all + 1);
    return key;
}

static const char *pool_text(struct buf *text, enum gz_err e, struct memory_pool *pool)
{
    const char *copy = pool_copy_string(pool, buf_bytes(text));
    pool->has_failed |= e != GZ_OK;
    text->n = 0;
    return copy;
}

static void ask_about_booking(struct form *form, const struct deduction_question *q,
                              const struct booking *b, struct memory_pool *pool)
{
    DEFER(wiped_buf_fini) struct buf          text = {0};
    const struct form_field_display_condition if_singly = {"deduction", {word_for_singly(q)}};
    struct form_choice *choices = pool_alloc(pool, (q->open.n + 4) * sizeof *choices);
    size_t              n = 0;
    int64_t             room = 0, widest = 0;
    if (choices == NULL) return;
    choices[n++] = (struct form_choice){"未扣除", NOT_DEDUCTED};
    POOL_EACH(line, q->open) {
        room += line->open;
        if (line->open > widest) widest = line->open;
        if (line->open < b->fen) continue;
        const enum gz_err e = name_lines("即", (struct deducted_lines){line, 1}, "", &text);
        choices[n++] = (struct form_choice){pool_text(&text, e, pool), line->key};
    }
    if (widest < b->fen && b->fen <= room)
        choices[n++] = (struct form_choice){"即不在账上的各笔", ALL_LINES};
    choices[n] = (struct form_choice){q->open.n > 0 ? "另已扣除" : "已扣除", DEDUCTED};
    struct booking    one = *b;
    const enum gz_err e = payment_places_name_bookings((struct bookings){&one, 1}, 1, &text);
    form_declare_and_read_field(
        form,
        &(struct form_field){
            key_of_payment(q, b).text, pool_text(&text, e, pool), TYPED_CHOICE, .choices = choices,
            .when = has_answer_for_all(q) ? &if_singly : NULL,
            .hint = q->open.n > 0 && b->fen > room ? "只扣除了其中一部分的，请核定余额。" : NULL},
        NULL);
}

static void ask_for_lines(struct form *form, const struct deduction_question *q)
{
    static const struct form_field columns[] = {
        {"on", "日期", .type = TYPED_DAY}, {"amount", "金额", .type = TYPED_MONEY}, {0}};
    const struct form_field_display_condition if_singly = {"deduction", {word_for_singly(q)}};
    form_declare_and_read_field(
        form,
        &(struct form_field){"unlisted", q->asked.n > 0 ? "另扣除的还款" : "各笔还款", TYPED_ROWS,
                             .is_optional = q->asked.n > 0, .when = &if_singly, .columns = columns,
                             .lines_max = UNLISTED_MAX,
                             .hint = "每笔一行，先填文书认定的还款日，再填金额：2027-03-25 3000。"},
        NULL);
}

/* Returns the code of the choice that was made in this field, or "". */
static const char *chosen_in(const struct form *form, const char *key)
{
    return json_member_str(form->values, key);
}

static void define_form(struct form *form, const struct deduction_question *q)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    if (has_answer_for_all(q)) ask_about_all(form, q);
    if (has_answer_for_all(q) && form->body != NULL &&
        strcmp(chosen_in(form, "deduction"), SINGLY) != 0)
        return;
    POOL_EACH(b, q->asked) ask_about_booking(form, q, b, &pool);
    if (q->asks_for_lines) ask_for_lines(form, q);
    if (pool.has_failed) form->failure = GZ_MEMORY;
}

json_t *deduction_question_fields(const struct deduction_question *q)
{
    DEFER(form_fini) struct form form = {0};
    define_form(&form, q);
    return form.failure == GZ_OK ? json_incref(form.fields) : NULL;
}

/* --- reading the answer ----------------------------------------------------------------------- */

static enum gz_err read_lines(const struct deduction_question *q, const json_t *rows,
                              struct memory_pool *pool, struct debt_start *said, struct buf *why)
{
    struct dated_sums typed = {0};
    if (rows != NULL) (void)dated_amounts_decode(rows, pool, &typed);
    POOL_EACH(paid, typed) {
        const struct booking       named = {"paper", paid->day, .fen = paid->amount};
        const struct deducted_line line = {bookings_key(named, pool), paid->day,
                                           .fen = paid->amount};
        bool                       is_listed = false;
        POOL_EACH(other, q->placed.places.lines)
            is_listed |= other->day == line.day && other->fen == line.fen;
        POOL_EACH(other, said->lines) is_listed |= other->day == line.day && other->fen == line.fen;
        POOL_EACH(b, q->asked) is_listed |= b->day == line.day && b->fen == line.fen;
        if (is_listed || line.day > q->placed.start.made_on)
            return refuse_all(why, GZ_MALFORMED, date_in_chinese(date_of_days(line.day)).text,
                              is_listed
                                  ? "的该笔还款已经列出或计入：请删除；同日另有一笔的，请合并填写"
                                  : "的还款晚于文书作出日：请对照文书核对日期");
        POOL_APPEND(pool, said->lines, &line);
    }
    return GZ_OK;
}

/* Whoever names a further line has said that it is none of the asked bookings. */
static struct placement placement_of_answer(const struct deduction_question *q, struct booking b,
                                            const char *code, const struct debt_start *said,
                                            struct memory_pool *pool)
{
    struct placement p = {b, .answer = strcmp(code, NOT_DEDUCTED) == 0 ? ANSWER_NOT_DEDUCTED
                                       : strcmp(code, DEDUCTED) == 0   ? ANSWER_DEDUCTED
                                                                       : ANSWER_IS_LINE};
    const bool       is_about_all = p.answer == ANSWER_NOT_DEDUCTED || strcmp(code, ALL_LINES) == 0;
    POOL_EACH(line, q->open)
        POOL_EACH(part, q->open_parts)
            if ((is_about_all || strcmp(code, line->key) == 0) && bookings_are_one_line(line, part))
                POOL_APPEND(pool, p.lines, &part->key);
    POOL_EACH(line, said->lines)
        if (p.answer == ANSWER_NOT_DEDUCTED) POOL_APPEND(pool, p.lines, &line->key);
    return p;
}

static enum gz_err check_room_of_lines(const struct deduction_question *q,
                                       const struct debt_start *said, struct memory_pool *pool,
                                       struct buf *why)
{
    struct debt_start open = {.placements = said->placements};
    POOL_EACH(line, q->open_parts) {
        const struct deducted_line rest = {line->key, line->day, .fen = line->open};
        POOL_APPEND(pool, open.lines, &rest);
    }
    const struct booking_places places = bookings_place(&open, q->asked_parts, pool);
    for (size_t i = 0; i < places.n && i < said->placements.n; i++)
        if (said->placements.all[i].answer == ANSWER_IS_LINE &&
            places.all[i].place != BOOKING_IN_SUMS)
            return refuse(why, GZ_MALFORMED, "所选各笔的合计多于该笔已扣除的还款：请核对");
    return GZ_OK;
}

enum gz_err deduction_question_read(const struct deduction_question *q, const json_t *request,
                                    struct date today, struct memory_pool *pool,
                                    struct debt_start *said, struct buf *why)
{
    DEFER(form_fini) struct form form = {.body = request, .today = today};
    if (deduction_question_is_empty(q)) return GZ_OK;
    define_form(&form, q);
    TRY(form_finish_and_report_errors(&form, why));
    if (q->asked.n > 0 &&
        !json_member_is(request, "asked", payment_places_digest(&q->placed, q->record).text))
        return refuse(why, GZ_CONFLICT, CHANGED);
    TRY(read_lines(q, json_object_get(form.values, "unlisted"), pool, said, why));
    POOL_EACH(b, q->asked) {
        const char *own = chosen_in(&form, key_of_payment(q, b).text);
        const char *code = own[0] != 0 ? own : chosen_in(&form, "deduction");
        POOL_EACH(part, q->asked_parts) {
            if (!bookings_are_one_payment(*part, *b)) continue;
            const struct placement p = placement_of_answer(q, *part, code, said, pool);
            POOL_APPEND(pool, said->placements, &p);
        }
    }
    TRY(pool_check_for_failed_allocation(pool));
    return check_room_of_lines(q, said, pool, why);
}

static bool is_paid_after_sums(const struct booking_places *places, int32_t day)
{
    POOL_EACH(b, *places)
        if (b->booking.day == day && b->booking.reversed_on == 0 && b->place != BOOKING_IN_SUMS)
            return true;
    return false;
}

static int compare_days(const void *a, const void *b)
{
    return ((const struct dated_sum *)a)->day - ((const struct dated_sum *)b)->day;
}

/* A line without a booking has no split, so all of it may have gone to the principal. */
struct dated_sums deduction_question_repaid_principal(const struct decided_suit_context *s,
                                                      const struct operative_part       *part,
                                                      const struct debt_start           *said,
                                                      struct memory_pool                *pool)
{
    const struct filed_claim *claim = &s->debt->claim;
    const struct placed_start placed =
        payment_places_try_part(s->debt->suit, claim, part,
                                days_since_1970_or_zero(decided_suit_day_of_entry(s)), said, pool);
    const int32_t     of_complaint = days_since_1970_or_zero(filed_claim_day_of_complaint(claim));
    struct dated_sums repaid = {0};
    POOL_EACH(paid, claim->repaid)
        if (!is_paid_after_sums(&placed.places, paid->day)) POOL_APPEND(pool, repaid, paid);
    POOL_EACH(line, placed.places.lines) {
        struct dated_sum paid = {line->day, line->fen};
        POOL_EACH(m, s->debt->received)
            if (received_payment_day_after(m, 0) == line->day && m->amount == line->fen)
                paid.amount = m->principal;
        if (paid.amount > 0 &&
            (line->source == LINE_OF_PAPER || (of_complaint != 0 && line->day > of_complaint)))
            POOL_APPEND(pool, repaid, &paid);
    }
    if (repaid.n > 1) qsort(repaid.all, repaid.n, sizeof *repaid.all, compare_days);
    return repaid;
}

/* --- the acts of the case's page -------------------------------------------------------------- */

static enum gz_err store_answer(struct judgment_entry_request *x, const struct debt_start *said,
                                json_t *entry, const char *title)
{
    TRY(json_put(entry, "about", json_string(x->suit.debt->suit->built->places->entry->record)));
    TRY(json_put(entry, "placements", placements_encode(said)));
    return store_judgment_record(
        x, entry,
        (struct judgment_record_and_audit_labels){"deducted", title, "deduction_stated", x});
}

enum gz_err deduction_question_answer(struct judgment_entry_request *x)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    DEFER(json_unref) json_t           *entry = json_object();
    struct debt_start                   said = {0};
    const struct deduction_question     q =
        deduction_question_of_case(&x->suit, x->by.who, json_member_str(x->form, "payment"), &pool);
    if (deduction_question_is_empty(&q) && q.left_to_reviewer > 0)
        return refuse(x->why, GZ_DENIED, DEDUCTION_NEEDS_REVIEWER);
    if (deduction_question_is_empty(&q)) return refuse(x->why, GZ_CONFLICT, CHANGED);
    TRY(deduction_question_read(&q, x->form, x->suit.today, &pool, &said, x->why));
    return store_answer(x, &said, entry, "确认还款是否已扣除");
}

enum gz_err deduction_question_close_line(struct judgment_entry_request *x)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    DEFER(json_unref) json_t           *entry = NULL;
    const struct deduction_question q = deduction_question_of_case(&x->suit, x->by.who, "", &pool);
    TRY(read_judgment_entry_form(x, define_reason_only_form, &entry));
    struct debt_start said = {0};
    POOL_EACH(named, q.open_parts)
        POOL_EACH(part, q.open_parts)
            if (judgment_request_names(x, "line", named->key) && bookings_are_one_line(named, part))
                POOL_APPEND(&pool, said.closed, &part->key);
    TRY(pool_check_for_failed_allocation(&pool));
    return said.closed.n == 0 ? refuse(x->why, GZ_CONFLICT, CHANGED)
                              : store_answer(x, &said, entry, "确认还款不再入账");
}
