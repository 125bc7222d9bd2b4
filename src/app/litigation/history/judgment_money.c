#include "app/litigation/history/judgment_money.h"

#include <string.h>

#include "app/litigation/history/judgment.h"
#include "app/litigation/history/judgment_entries.h"
#include "app/litigation/history/loan_history.h"
#include "app/loan/loan_claim.h"
#include "host/json_object_of.h"
#include "host/json_ref.h"
#include "litigation/judged/same_money.h"

/* Takes the row over, and puts it behind all of its day. */
static enum gz_err insert_by_day(json_t *rows, json_t *row)
{
    size_t at = json_array_size(rows);
    while (at > 0 && strcmp(json_member_str(json_array_get(rows, at - 1), "on"),
                            json_member_str(row, "on")) > 0)
        at--;
    return json_array_insert_new(rows, at, row) == 0 ? GZ_OK : GZ_MEMORY;
}

/* --- as it was told --------------------------------------------------------------------------- */

static bool is_of_sued_note(const struct judged_loan *loan, const struct loan_entry *e)
{
    if (loan->notes.n == 0) return true;
    return e->note != NULL &&
           name_list_has(loan->notes, bytes_str(loan_history_key(e->note->no).text));
}

static int64_t repaid_fen(const struct loan_entry *e)
{
    return loan_entry_number(e, LOAN_PRINCIPAL) + loan_entry_number(e, LOAN_INTEREST) +
           loan_entry_number(e, LOAN_PENALTY) + loan_entry_number(e, LOAN_COMPOUND);
}

static bool is_sued_repayment(const struct judged_loan *loan, const struct loan_entry *e)
{
    return e->kind == LOAN_KIND_REPAYMENT && e->day >= loan->since &&
           (e->use == LOAN_USE_COUNTS || e->use == LOAN_USE_NOT_YET) && is_of_sued_note(loan, e);
}

int64_t judgment_money_repaid(const struct judged_loan *loan, const struct loan_entry *e)
{
    return is_sued_repayment(loan, e) && !loan_entry_says(e, LOAN_CHANNEL, "减免") ? repaid_fen(e)
                                                                                   : 0;
}

static json_t *row_of_repayment(const struct judged_loan *loan, const struct loan_entry *e,
                                const json_t *entries)
{
    const struct voucher_record *r = &loan->facts->rows.records[e->place];
    json_t *row = json_pack("{s:o, s:o, s:s}", "on", json_of_date(date_of_days(e->day)), "amount",
                            json_of_money(money_of_fen(repaid_fen(e))), "way", "还款");
    json_member_set(row, "way", loan_entry_text(e, LOAN_CHANNEL));
    json_member_set(row, "by", loan_fact(loan->facts, r, "party.name"));
    json_member_set(row, "number", loan_entry_text(e, LOAN_TRANSACTION_NO));
    json_member_set(row, "record", r->id);
    json_object_set_new(row, "principal",
                        json_of_money(money_of_fen(loan_entry_number(e, LOAN_PRINCIPAL))));
    JSON_EACH(entry, entries)
        if (judgment_entry_counts(entry, "apart") &&
            bytes_eq(json_member_bytes(entry, "about"), r->id))
            json_object_set(row, "apart", json_object_get(entry, "record"));
    return row;
}

static enum gz_err list_repayments(const struct judged_loan *loan, json_t *judged, json_t *rows)
{
    const struct loan_answer *a = loan->counted;
    int64_t                   remitted = 0;
    for (size_t i = 0; i < a->entries_n; i++) {
        const struct loan_entry *e = &a->entries[i];
        if (!is_sued_repayment(loan, e)) continue;
        if (loan_entry_says(e, LOAN_CHANNEL, "减免")) remitted += repaid_fen(e);
        else
            TRY(insert_by_day(rows, row_of_repayment(loan, e, json_object_get(judged, "entries"))));
    }
    if (remitted > 0)
        json_object_set_new(judged, "remitted", json_of_money(money_of_fen(remitted)));
    return GZ_OK;
}

static enum gz_err list_transfers(const json_t *entries, json_t *rows)
{
    JSON_EACH(e, entries) {
        if (!judgment_entry_counts(e, "transfer")) continue;
        TRY(insert_by_day(
            rows, JSON_OBJECT_OF(PUT("on", json_member_str(e, "day")),
                                 PUT("amount", json_member_str(e, "amount")),
                                 PUT("way", json_member_str(e, "way")),
                                 PUT_IF_ANY("by", json_member_shared(e, "party.name")),
                                 PUT_IF_ANY("number", json_member_shared(e, "voucher_no")),
                                 PUT_IF_ANY("scan", json_member_shared(e, "scan")),
                                 PUT_IF_ANY("seized_on", json_member_shared(e, "seized_on")),
                                 PUT("record", json_member_str(e, "record")),
                                 PUT("booked", json_array()))));
    }
    return GZ_OK;
}

/* --- each yuan once --------------------------------------------------------------------------- */

/* Appends a struct told_money for each row, which borrows from it. */
static enum gz_err tell_money(const json_t *rows, struct buf *out)
{
    JSON_EACH(row, rows) {
        const struct told_money m = {.day = judgment_day(row, "on"),
                                     .amount = judgment_fen(row, "amount"),
                                     .number = json_member_bytes(row, "number"),
                                     .payer = json_member_bytes(row, "by"),
                                     .is_self_sent = json_member_is(row, "way", "手机银行") ||
                                                     json_member_is(row, "way", "网上银行") ||
                                                     json_member_is(row, "way", COSTS_FROM_PAYER),
                                     .is_apart = json_object_get(row, "apart") != NULL};
        TRY(buf_add(out, (struct bytes){(const uint8_t *)&m, sizeof m}));
    }
    return GZ_OK;
}

static enum gz_err join_money(json_t *transfers, json_t *repayments, json_t *came_in)
{
    DEFER(buf_fini) struct buf entered = {0}, reported = {0};
    json_t                    *row;
    size_t                     i;
    TRY(tell_money(transfers, &entered));
    TRY(tell_money(repayments, &reported));
    struct told_money *told = (void *)reported.p;
    same_money_find((void *)entered.p, json_array_size(transfers), told,
                    json_array_size(repayments));
    for (i = 0; i < reported.n / sizeof *told; i++) {
        const struct told_money *m = &told[i];
        row = json_array_get(repayments, i);
        if (m->shared > 0)
            json_array_append_new(json_object_get(json_array_get(transfers, m->transfer), "booked"),
                                  json_pack("{s:O, s:o, s:O}", "on", json_object_get(row, "on"),
                                            "amount", json_of_money(money_of_fen(m->shared)),
                                            "record", json_object_get(row, "record")));
        json_object_set_new(row, "amount", json_of_money(money_of_fen(m->amount - m->shared)));
        if (m->shared < m->amount) TRY(insert_by_day(came_in, json_incref(row)));
    }
    json_array_foreach(transfers, i, row) TRY(insert_by_day(came_in, json_incref(row)));
    json_array_foreach(came_in, i, row) json_object_del(row, "number");
    return GZ_OK;
}

int64_t judgment_money_unbooked(const json_t *judged)
{
    int64_t sum = 0;
    JSON_EACH(row, json_object_get(judged, "came_in")) {
        const json_t *booked = json_object_get(row, "booked");
        if (booked != NULL) sum += judgment_fen(row, "amount");
        JSON_EACH(share, booked) sum -= judgment_fen(share, "amount");
    }
    return sum;
}

enum gz_err judgment_money_add(const struct judged_loan *loan, json_t *judged)
{
    DEFER(json_unref) json_t *transfers = json_array(), *repayments = json_array();
    if (json_object_set_new(judged, "came_in", json_array()) != 0) return GZ_MEMORY;
    TRY(list_repayments(loan, judged, repayments));
    TRY(list_transfers(json_object_get(judged, "entries"), transfers));
    return join_money(transfers, repayments, json_object_get(judged, "came_in"));
}
