#include "app/loan/loan_claim.h"

#include <stdlib.h>
#include <string.h>

#include "host/json_ref.h"
#include "litigation/claim_json.h"
#include "litigation/daily_interest.h"
#include "litigation/input_value.h"
#include "litigation/repayment_method.h"

enum { FEN_PER_YUAN = 100 };

void loan_claim_fini(struct loan_claim *c)
{
    json_decref(c->question);
    json_decref(c->answer);
    free(c->notes);
    *c = (struct loan_claim){0};
}

json_t *json_money(struct money m)
{
    char text[MONEY_TEXT_SIZE];
    return json_string(money_encode(m, text));
}

json_t *json_day(struct date d)
{
    char text[DATE_TEXT_SIZE];
    return json_string(date_encode(d, text));
}

static json_t *json_bytes(struct bytes b)
{
    return json_stringn(b.n == 0 ? "" : (const char *)b.p, b.n);
}

static bool is_earlier(struct date a, struct date b)
{
    return date_to_days(a) < date_to_days(b);
}

/* --- one note --------------------------------------------------------------------------------- */

/* What was left when all that was due had been paid last. */
static enum gz_err principal_of(const struct loan_note *n, struct money *out)
{
    struct money repaid = {0};
    for (size_t i = 0; i < n->repaid_n; i++)
        if (is_earlier(n->repaid[i].date, n->counted_from))
            TRY(money_add(repaid, n->repaid[i].principal, &repaid));
    return money_subtract(n->drawn, repaid, out);
}

static enum gz_err payments_of(const struct loan_note *n, json_t *list)
{
    for (size_t i = 0; i < n->repaid_n; i++) {
        struct money all;
        if (is_earlier(n->repaid[i].date, n->counted_from)) continue;
        TRY(money_add(n->repaid[i].principal, n->repaid[i].interest, &all));
        if (money_fen(all) == 0) continue;
        json_array_append_new(list, json_pack("{s:o, s:o}", "date", json_day(n->repaid[i].date),
                                              "amount", json_money(all)));
    }
    return GZ_OK;
}

/* The instalments from then on; where they are more than what was left, the last ones are less.
 * What falls due with the maturity needs no instalment. */
static json_t *schedule_of(const struct loan_note *n, struct money left)
{
    json_t *list = json_array();
    for (size_t i = 0; i < n->plan_n; i++) {
        const struct note_instalment *k = &n->plan[i];
        struct money                  part = k->principal;
        const bool                    is_later = is_earlier(n->interest_from, k->due);
        if (!is_later || !is_earlier(k->due, n->maturity)) continue;
        if (money_cmp(part, left) > 0) part = left;
        if (money_fen(part) == 0 || money_subtract(left, part, &left) != GZ_OK) continue;
        json_array_append_new(
            list, json_pack("{s:o, s:o}", "due", json_day(k->due), "principal", json_money(part)));
    }
    return list;
}

static void set_filled(json_t *object, const char *name, json_t *list)
{
    if (json_array_size(list) > 0) json_object_set(object, name, list);
    json_decref(list);
}

/* The penalty rate as the contract's clause has it: upon the rate, whichever a note has, where that
 * gives a whole per cent of the contract's. */
static void set_penalty(json_t *note, struct bytes rate, struct bytes penalty)
{
    int32_t contract, fixed;
    char    text[24];
    if (!input_rate_decode(rate, &contract) || !input_rate_decode(penalty, &fixed)) return;
    const int64_t upon = ((int64_t)fixed - contract) * 100;
    if (contract > 0 && upon >= 0 && upon % contract == 0) {
        (void)snprintf(text, sizeof text, "%lld", (long long)(upon / contract));
        json_object_set_new(note, "penalty_surcharge", json_string(text));
    } else json_object_set_new(note, "penalty_rate", json_bytes(penalty));
}

static enum gz_err note_question(const struct loan_facts *f, const struct loan_note *n,
                                 json_t **out)
{
    const struct voucher_record *contract = loan_fact_record(f, "loan.contract", 0);
    const struct bytes           own = loan_fact(f, n->drawdown, "rate"),
                       agreed = loan_fact(f, contract, "rate"), rate = own.n > 0 ? own : agreed;
    const struct bytes        method = loan_fact(f, n->drawdown, "repayment_method");
    const struct bytes        base = loan_fact(f, contract, "day_base");
    struct money              principal;
    DEFER(json_unref) json_t *payments = json_array();
    TRY(principal_of(n, &principal));
    TRY(payments_of(n, payments));
    json_t *note = json_pack("{s:o, s:o, s:o, s:o}", "principal", json_money(principal),
                             "annual_rate", json_bytes(rate), "interest_from",
                             json_day(n->interest_from), "maturity", json_day(n->maturity));
    set_penalty(note, agreed.n > 0 ? agreed : rate, loan_fact(f, contract, "penalty_rate"));
    if (bytes_eq(base, BYTES_LIT("365"))) json_object_set_new(note, "day_base", json_integer(365));
    if (bytes_eq(loan_fact(f, contract, "compound_rule"), BYTES_LIT("不计收")))
        json_object_set_new(note, "compound_mode", json_string("none"));
    const struct repayment_method m =
        repayment_method_of(method.n > 0 ? method : loan_fact(f, contract, "repayment_method"));
    json_object_set_new(note, "posting",
                        json_string(bytes_eq(m.form, BYTES_LIT(REPAID_AT_ONCE)) ? "at_maturity"
                                    : bytes_starts(m.form, BYTES_LIT("按季"))   ? "quarterly"
                                                                                : "monthly"));
    if (n->accelerated_on.year != 0)
        json_object_set_new(note, "accelerated_on", json_day(n->accelerated_on));
    set_filled(note, "schedule", schedule_of(n, principal));
    set_filled(note, "payments", json_incref(payments));
    *out = note;
    return GZ_OK;
}

/* --- all of them ------------------------------------------------------------------------------ */

/* What was repaid on the cutoff is no part of the claim, and must not be left out of it. */
static enum gz_err check_last_day(const struct loan_note *n, struct date cutoff, struct buf *why)
{
    if (n->overdue_since.year == 0 || n->repaid_n == 0 ||
        is_earlier(n->repaid[n->repaid_n - 1].date, cutoff))
        return GZ_OK;
    (void)buf_addf(why, "借据%.*s今天有还款：请明天再起草", (int)n->no.n, (const char *)n->no.p);
    return GZ_MALFORMED;
}

/* Notes on which something is overdue. One that the notice of early maturity named is due too. */
static enum gz_err find_notes(const struct loan_facts *f, struct date cutoff,
                              struct loan_claim *out, struct buf *why)
{
    const struct date today = date_of_days(date_to_days(cutoff) - 1);
    const char       *defect = "";
    out->notes = malloc(CLAIM_NOTES_MAX * sizeof *out->notes); /* megabytes, mostly untouched */
    if (out->notes == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < f->rows.records_n; i++) {
        const struct voucher_record *r = &f->rows.records[i];
        if (!bytes_eq(r->kind, BYTES_LIT("loan.drawdown")) ||
            voucher_find(&f->rows, "loan.drawdown", r->note) != r)
            continue;
        if (out->notes_n == CLAIM_NOTES_MAX) {
            (void)buf_add_str(why, "一件诉讼至多100笔借据，请分开起诉");
            return GZ_LIMIT;
        }
        const enum gz_err e = loan_note_read(f, r, today, &out->notes[out->notes_n], &defect);
        if (e != GZ_OK) (void)buf_add_str(why, defect);
        TRY(e);
        TRY(check_last_day(&out->notes[out->notes_n], cutoff, why));
        out->notes_n += out->notes[out->notes_n].overdue_since.year != 0;
    }
    return GZ_OK;
}

static enum gz_err calculate_answer(json_t *question, json_t **answer, struct buf *why)
{
    DEFER(buf_fini) struct buf memory = {0}, out = {0};
    struct refusals            refusals;
    struct claim_result        result;
    char                      *text = json_dumps(question, JSON_COMPACT);
    if (text == NULL) return GZ_MEMORY;
    const enum gz_err e = claim_answer(bytes_str(text), &memory, &refusals, &result);
    free(text);
    if (e == GZ_MALFORMED) {
        (void)buf_add_str(why, "贷款记录之间有矛盾，不能计算：");
        (void)buf_add_all(why, refusals.first->detail, "（");
        (void)buf_add(why, refusals.first->pointer);
        (void)buf_add_str(why, "）");
    }
    TRY(e);
    struct claim_writer writer = {.steps = {.result = &result}};
    for (bool more = true; more;) TRY(claim_writer_next(&writer, &out, &more));
    *answer = json_loadb((const char *)out.p, out.n, 0, NULL);
    return *answer == NULL ? GZ_MEMORY : GZ_OK;
}

static enum gz_err refuse_settled(struct buf *why)
{
    (void)buf_add_str(why, "这笔贷款没有逾期未还的款项，不需要起诉");
    return GZ_MISSING;
}

/* Notes that the calculation finds paid: were there any? Less than a yuan is the rounding of
 * another system. */
static bool leave_out_settled(struct loan_claim *c, json_t *questions)
{
    static const char *const parts[] = {"principal", "interest", "penalty", "compound"};
    const json_t            *notes = json_object_get(c->answer, "notes");
    size_t                   kept = 0;
    for (size_t i = 0; i < json_array_size(notes); i++) {
        int64_t open = 0;
        for (size_t k = 0; k < COUNT_OF(parts); k++) {
            const json_t *part = json_object_get(json_array_get(notes, i), parts[k]);
            struct money  m = {0};
            if (money_decode(bytes_str(json_string_value(part)), &m) == GZ_OK) open += money_fen(m);
        }
        if (open >= FEN_PER_YUAN) c->notes[kept++] = c->notes[i];
        else json_array_remove(questions, kept);
    }
    const bool found = kept < c->notes_n;
    c->notes_n = kept;
    return found;
}

enum gz_err loan_claim_make(const struct loan_facts *f, struct date cutoff, json_t *costs,
                            struct loan_claim *out, struct buf *why)
{
    DEFER(loan_claim_fini) struct loan_claim c = {0};
    TRY(find_notes(f, cutoff, &c, why));
    if (c.notes_n == 0) return refuse_settled(why);
    json_t *notes = json_array(); /* the question's */
    c.question = json_pack("{s:o, s:o}", "cutoff", json_day(cutoff), "notes", notes);
    if (c.question == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < c.notes_n; i++) {
        json_t *note = NULL;
        TRY(note_question(f, &c.notes[i], &note));
        json_array_append_new(notes, note);
    }
    if (json_array_size(costs) > 0) json_object_set(c.question, "costs", costs);
    TRY(calculate_answer(c.question, &c.answer, why));
    if (leave_out_settled(&c, notes)) {
        if (c.notes_n == 0) return refuse_settled(why);
        json_decref(c.answer);
        c.answer = NULL;
        TRY(calculate_answer(c.question, &c.answer, why));
    }
    *out = c;
    c = (struct loan_claim){0};
    return GZ_OK;
}

bool suit_has_note(const json_t *suit, struct bytes no)
{
    const json_t *notes = json_object_get(suit, "notes");
    for (size_t i = 0; i < json_array_size(notes); i++) {
        const char *own = json_string_value(json_object_get(json_array_get(notes, i), "no"));
        if (own != NULL && bytes_eq(bytes_str(own), no)) return true;
    }
    return false;
}

/* --- what goes on ----------------------------------------------------------------------------- */

/* Of each note a day's interest on one member of its result, at the rate in another. */
static enum gz_err add_daily(const json_t *suit, const char *amount_member, const char *rate_member,
                             struct daily_interest *d)
{
    const json_t *asked = json_object_get(json_object_get(suit, "claim"), "notes");
    const json_t *notes = json_object_get(json_object_get(suit, "result"), "notes"), *note;
    size_t        i;
    json_array_foreach(notes, i, note) {
        const json_t *base = json_object_get(json_array_get(asked, i), "day_base");
        const char   *owed = json_string_value(json_object_get(note, amount_member));
        const char   *rate = json_string_value(json_object_get(note, rate_member));
        struct money  amount;
        if (owed == NULL || rate == NULL) return GZ_MALFORMED;
        TRY(money_decode(bytes_str(owed), &amount));
        TRY(daily_interest_add(d, amount, bytes_str(rate),
                               base == NULL ? 360 : (int)json_integer_value(base)));
    }
    return GZ_OK;
}

enum gz_err claim_daily(const json_t *suit, struct money *out)
{
    struct daily_interest d = {0};
    TRY(add_daily(suit, "overdue", "penalty_rate", &d));
    *out = daily_interest_of(&d);
    return GZ_OK;
}

enum gz_err claim_daily_all(const json_t *suit, struct money *out)
{
    struct daily_interest d = {0};
    if (json_object_get(json_object_get(suit, "result"), "notes") == NULL) return GZ_MALFORMED;
    TRY(add_daily(suit, "overdue", "penalty_rate", &d));
    TRY(add_daily(suit, "interest", "compound_rate", &d));
    *out = daily_interest_of(&d);
    return GZ_OK;
}
