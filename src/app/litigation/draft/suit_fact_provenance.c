#include "app/litigation/draft/suit_fact_provenance.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "app/litigation/draft/screen_for_adverse_evidence.h"
#include "app/litigation/draft/evidence_cosigning_dates.h"
#include "app/litigation/history/debt/money_received_for_suit.h"
#include "app/litigation/history/debt/whole_payments.h"
#include "app/litigation/suit/records_cited_by_exhibit.h"
#include "app/litigation/suit/suit_to_record_field_map.h"
#include "app/loan/loan_claim_calculation.h"
#include "app/loan/party_classification.h"
#include "app/loan/verify_evidence.h"
#include "app/verify/report_fixing.h"
#include "base/heap_cleanup.h"
#include "base/time.h"
#include "base/wiped_buf.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/json_value_parsers.h"

enum { POINTER_MAX = 128 };

/* --- finding the record that each field of the suit came from --------------------------------- */

static const struct suit_field_source_in_record note_origins[] = {
    {"no", "note_no"}, {"drawn_on", "occurred_at"}, {"amount", "amount"}};
static const struct suit_field_source_in_record rate_origins[] = {
    {"annual_rate", "rate"},
    {"penalty_rate", "penalty_rate"},
    {"penalty_surcharge", "penalty_rate"},
    {"day_base", "day_base"},
    {"compound_mode", "compound_rule"},
    {"maturity", "term.end"}};

struct suit_field_provenance_builder {
    const struct loan_facts *f;
    json_t                  *out;
};

static enum gz_err add_provenance_of_suit_field(const struct suit_field_provenance_builder *x,
                                                const char *parent_pointer,
                                                const struct suit_field_source_in_record *o,
                                                const struct voucher_record              *r)
{
    const struct bytes value = loan_field_value(x->f, r, o->record_field);
    char               pointer[POINTER_MAX];
    if (r == NULL || value.n == 0) return GZ_OK;
    (void)snprintf(pointer, sizeof pointer, "%s/%s", parent_pointer, o->suit_path);
    const struct bytes label = voucher_label(&x->f->rows, r, o->record_field);

    json_t *source = json_pack(
        "{s:o, s:o, s:o, s:o, s:o, s:o}", "label", json_of_bytes(label), "value",
        json_of_bytes(value), "record", json_of_bytes(r->kind_label), "system",
        json_of_bytes(loan_field_value(x->f, r, "source_system")), "at",
        json_of_bytes(loan_field_value(x->f, r, "occurred_at")), "id", json_of_bytes(r->id));
    return json_put(x->out, pointer, source);
}

static enum gz_err add_provenance_of_suit_fields(const struct suit_field_provenance_builder *x,
                                                 const char *parent_pointer,
                                                 const struct suit_field_source_in_record *list,
                                                 size_t n, const struct voucher_record *r)
{
    for (size_t i = 0; i < n; i++)
        TRY(add_provenance_of_suit_field(x, parent_pointer, &list[i], r));
    return GZ_OK;
}

/* Finds the newest record of this kind whose `field` equals `value`. */
static enum gz_err find_record_by_field_value(const struct loan_facts *f, const char *kind,
                                              const char *field, struct bytes value,
                                              const struct voucher_record **out)
{
    DEFER(free_pointer_at) const struct voucher_record **rows =
        calloc(f->rows.records_n + 1, sizeof(void *));
    if (rows == NULL) return GZ_MEMORY;
    const size_t n = voucher_list(&f->rows, kind, 0, "occurred_at", rows);
    for (size_t i = 0; value.n > 0 && i < n; i++)
        if (bytes_eq(loan_field_value(f, rows[i], field), value)) *out = rows[i];
    return GZ_OK;
}

static bool record_has_interest_rate(const struct loan_facts *f, const struct voucher_record *r,
                                     struct bytes rate)
{
    int64_t own = 0, wanted = 0;
    return input_rate_decode(loan_field_value(f, r, "rate"), &own) &&
           input_rate_decode(rate, &wanted) && own == wanted;
}

/* Returns the record that set the claim's initial rate: the drawdown, or else a later rate change
 * or agreement. */
static const struct voucher_record *find_source_record_of_rate(
    const struct loan_facts *f, const struct voucher_record *drawdown, struct bytes rate)
{
    for (size_t i = f->rows.records_n; !record_has_interest_rate(f, drawdown, rate) && i-- > 0;) {
        const struct voucher_record *r = &f->rows.records[i];
        if ((record_is_current_and_of_kind(f, r, "loan.rate") ||
             record_is_current_and_of_kind(f, r, "loan.contract")) &&
            record_has_interest_rate(f, r, rate))
            return r;
    }
    return drawdown;
}

static enum gz_err add_provenance_of_loan_notes(const struct suit_field_provenance_builder *x,
                                                const json_t                               *suit)
{
    const json_t                *notes = json_object_get(suit, "notes");
    const json_t                *asked = json_object_get(json_object_get(suit, "claim"), "notes");
    const struct voucher_record *contract = loan_first_contract(x->f);
    for (size_t i = 0; i < json_array_size(notes); i++) {
        const struct voucher_record *r = NULL;
        char                         at[POINTER_MAX / 2];
        TRY(find_record_by_field_value(x->f, "loan.drawdown", "note_no",
                                       json_member_bytes(json_array_get(notes, i), "no"), &r));
        (void)snprintf(at, sizeof at, "/notes/%zu", i);
        TRY(add_provenance_of_suit_fields(x, at, note_origins, COUNT_OF(note_origins), r));
        (void)snprintf(at, sizeof at, "/claim/notes/%zu", i);
        TRY(add_provenance_of_suit_fields(x, at, rate_origins, COUNT_OF(rate_origins), contract));
        /* A loan note's own rate and maturity override the contract's. */
        const struct bytes rate = json_member_bytes(json_array_get(asked, i), "annual_rate");
        TRY(add_provenance_of_suit_field(x, at, &rate_origins[0],
                                         find_source_record_of_rate(x->f, r, rate)));
        TRY(add_provenance_of_suit_field(x, at, &rate_origins[COUNT_OF(rate_origins) - 1], r));
    }
    return GZ_OK;
}

/* Finds the newest record of the loan party who has the defendant's identity number or credit
 * code. */
static enum gz_err find_defendant_record(const struct loan_facts *f, const json_t *d,
                                         const struct voucher_record **out)
{
    DEFER(free_pointer_at) const struct voucher_record **rows =
        calloc(f->rows.records_n + 1, sizeof(void *));
    const json_t *shop_operator = json_object_get(d, "operator");
    struct bytes  number = json_member_bytes(d, "credit_code");
    if (rows == NULL) return GZ_MEMORY;
    if (number.n == 0)
        number = json_member_bytes(shop_operator != NULL ? shop_operator : d, "id_number");
    const size_t n = voucher_list(&f->rows, "loan.party", 0, "occurred_at", rows);
    for (size_t i = 0; number.n > 0 && i < n; i++)
        if (bytes_eq(party_id_or_credit_code(f, rows[i]), number)) *out = rows[i];
    return GZ_OK;
}

static enum gz_err add_provenance_of_defendants(const struct suit_field_provenance_builder *x,
                                                const json_t *defendants)
{
    for (size_t i = 0; i < json_array_size(defendants); i++) {
        const json_t                *d = json_array_get(defendants, i);
        const struct voucher_record *r = NULL;
        char                         at[POINTER_MAX / 2];
        TRY(find_defendant_record(x->f, d, &r));
        (void)snprintf(at, sizeof at, "/defendants/%zu", i);
        TRY(add_provenance_of_suit_fields(x, at, party_origins, COUNT_OF(party_origins), r));
        if (r == NULL || strcmp(party_role_and_type_of(x->f, r).kind, "trader") != 0) continue;
        const struct recorded_field number = party_find_operator_number(x->f, r);
        TRY(add_provenance_of_suit_field(
            x, at, &(struct suit_field_source_in_record){"operator/id_number", number.field},
            number.record));
    }
    return GZ_OK;
}

enum gz_err suit_field_source_records_json(const struct loan_facts *f, const json_t *suit,
                                           json_t **out)
{
    DEFER(json_unref) json_t                  *sources = json_object();
    const struct suit_field_provenance_builder x = {f, sources};
    TRY(add_provenance_of_suit_fields(&x, "/contract", contract_origins, COUNT_OF(contract_origins),
                                      loan_first_contract(f)));
    TRY(add_provenance_of_loan_notes(&x, suit));
    TRY(add_provenance_of_defendants(&x, json_object_get(suit, "defendants")));
    *out = json_incref(sources);
    return GZ_OK;
}

/* --- event times and recording delays --------------------------------------------------------- */

static enum gz_err add_recording_delay_to_evidence_item(const struct litigation_context *l,
                                                        const struct loan_facts *f, json_t *item)
{
    const struct voucher_record *r =
        loan_record_by_evidence_number(f, json_member_bytes(item, "id"));
    struct fixing dates;
    if (r == NULL) return GZ_OK;
    TRY(evidence_event_and_cosigning_dates(l->bank, f, r, &dates));
    TRY(json_put(item, "records", json_integer((json_int_t)dates.basis.records)));
    return json_put(item, "fixing", recording_delay_to_json(&dates));
}

enum gz_err suit_evidence_json_with_recording_delays(const struct litigation_context *l,
                                                     const struct loan_facts         *f,
                                                     const json_t *evidence, json_t **out)
{
    DEFER(json_unref) json_t *list = json_deep_copy(evidence);
    JSON_EACH(item, list) {
        json_object_set_new(item, "is_intact",
                            json_boolean(json_member_is(item, "check", EVIDENCE_INTACT)));
        TRY(add_recording_delay_to_evidence_item(l, f, item));
    }
    *out = list == NULL ? json_array() : json_incref(list);
    return GZ_OK;
}

/* --- building the loan's timeline ------------------------------------------------------------- */

static enum gz_err add_timeline_event(json_t *list, struct bytes occurred_at, const char *tone,
                                      const struct buf *description)
{
    json_t *event = json_pack("{s:o, s:o, s:s}", "at", json_of_bytes(occurred_at), "what",
                              json_of_bytes(buf_bytes(description)), "tone", tone);
    return json_append(list, event);
}

/* Adds an event such as "放款 300,000.00 元" (drawdown of 300,000 yuan) to the loan's timeline.
 * labels[0] names the event. If the record has an amount in `field`, labels[1] and the amount
 * follow. */
static enum gz_err add_timeline_event_with_amount(const struct loan_facts     *f,
                                                  const struct voucher_record *r,
                                                  const char *const labels[2], const char *field,
                                                  json_t *list)
{
    DEFER(buf_fini) struct buf description = {0};
    struct money               amount;
    if (r == NULL) return GZ_OK;
    TRY(buf_add_str(&description, labels[0]));
    if (money_decode(loan_field_value(f, r, field), &amount) == GZ_OK) {
        TRY(buf_add_str(&description, labels[1]));
        TRY(money_add_grouped(amount, &description));
        TRY(buf_add_str(&description, " 元"));
    }
    return add_timeline_event(list, loan_field_value(f, r, "occurred_at"), "", &description);
}

/* Whether a later record reports the outcome of this pending letter. A letter has one record for
 * its dispatch and another for its delivery. */
static bool has_later_delivery_report(const struct loan_facts            *f,
                                      const struct voucher_record *const *rows, size_t n,
                                      size_t index)
{
    if (!bytes_eq(loan_field_value(f, rows[index], "delivery"), BYTES_LIT("待回执"))) return false;
    for (size_t i = index + 1; i < n; i++)
        if (records_report_same_notice(f, rows[i], rows[index])) return true;
    return false;
}

static enum gz_err add_notices_to_timeline(const struct loan_facts *f, json_t *list)
{
    DEFER(free_pointer_at) const struct voucher_record **rows =
        calloc(f->rows.records_n + 1, sizeof(void *));
    if (rows == NULL) return GZ_MEMORY;
    const size_t n = voucher_list(&f->rows, "loan.notice", 0, "occurred_at", rows);
    for (size_t i = 0; i < n; i++) {
        DEFER(buf_fini) struct buf description = {0};
        if (has_later_delivery_report(f, rows, n, i)) continue;
        TRY(buf_add(&description, loan_field_value(f, rows[i], "notice_kind")));
        TRY(buf_add_str(&description, "，"));
        TRY(buf_add(&description, loan_field_value(f, rows[i], "delivery")));
        TRY(add_timeline_event(list, loan_field_value(f, rows[i], "occurred_at"), "",
                               &description));
    }
    return GZ_OK;
}

static enum gz_err add_drawdowns_to_timeline(const struct loan_facts *f, json_t *list)
{
    DEFER(free_pointer_at) const struct voucher_record **rows =
        calloc(f->rows.records_n + 1, sizeof(void *));
    if (rows == NULL) return GZ_MEMORY;
    const size_t             n = voucher_list(&f->rows, "loan.drawdown", 0, "occurred_at", rows);
    static const char *const drawn[] = {"放款", " "};
    for (size_t i = 0; i < n; i++)
        TRY(add_timeline_event_with_amount(f, rows[i], drawn, "amount", list));
    return GZ_OK;
}

static bool is_counted_repayment(const struct loan_entry *e)
{
    return e->kind == LOAN_KIND_REPAYMENT && e->use == LOAN_USE_COUNTS;
}

/* A record states the balance of its own note, which is the loan's only if there is no other. */
static enum gz_err add_last_payment_to_timeline(const struct loan_facts *f, json_t *list)
{
    static const char *const                 repaid[] = {"最近一次还款", "，剩余本金 "};
    DEFER(loan_claim_fini) struct loan_claim c = {0};
    DEFER(pool_fini) struct memory_pool      pool = {0};
    DEFER(wiped_buf_fini) struct buf         says = {0};
    const struct loan_calc_result           *a = &c.calculation;
    const struct suit_repayment_filter       scope = {f, .calculation = a};
    const struct suit_in_history             no_suit = {0};
    const struct loan_entry                 *last = NULL;
    struct received_payment_list             parts = {0};
    const enum gz_err classified = loan_claim_classify_records_by_loan_note(f, &c);
    if (classified != GZ_OK) return classified == GZ_MEMORY ? classified : GZ_OK;
    for (const struct loan_entry *e = a->entries; e < a->entries + a->entries_n; e++)
        if (is_counted_repayment(e) && (last == NULL || e->day >= last->day)) last = e;
    if (last == NULL) return GZ_OK;
    const struct voucher_record *r = loan_claim_source_record_of_entry(&c, last);
    if (a->notes_n <= 1) return add_timeline_event_with_amount(f, r, repaid, "balance", list);

    const struct received_payment own =
        received_payment_from_repayment(&scope, last, &no_suit, &pool);
    for (const struct loan_entry *e = a->entries; e < a->entries + a->entries_n; e++) {
        if (!is_counted_repayment(e) || e->day != last->day) continue;
        const struct received_payment m =
            received_payment_from_repayment(&scope, e, &no_suit, &pool);
        if (whole_payment_has_both(&m, &own)) POOL_APPEND(&pool, parts, &m);
    }
    const struct received_payment *m = whole_payments_join(parts, &pool).all;
    if (m == NULL || pool.has_failed) return GZ_MEMORY;
    TRY(buf_add_all(&says, repaid[0], " "));
    TRY(money_add_grouped(money_of_fen(m->amount), &says));
    TRY(buf_add_all(&says, " 元", m->payer[0] == 0 ? "" : "，付款人", m->payer));
    if (m->part_names != NULL) TRY(buf_add_all(&says, "，其中", m->part_names));
    return add_timeline_event(list, loan_field_value(f, r, "occurred_at"), "", &says);
}

enum gz_err suit_loan_timeline_json(const struct loan_facts *f, const json_t *suit, json_t **out)
{
    DEFER(json_unref) json_t  *list = json_array();
    DEFER(buf_fini) struct buf missed = {0};
    const struct bytes         since = json_member_bytes(suit, "overdue_since");
    static const char *const   agreed[] = {"签订借款合同", "，"};
    TRY(add_timeline_event_with_amount(f, loan_first_contract(f), agreed, "amount", list));
    TRY(add_drawdowns_to_timeline(f, list));
    TRY(add_last_payment_to_timeline(f, list));
    TRY(add_notices_to_timeline(f, list));
    TRY(buf_add_str(&missed, "自该日起未按期还款"));
    if (since.n > 0) TRY(add_timeline_event(list, since, "warn", &missed));
    *out = json_incref(list);
    return GZ_OK;
}

/* --- comparing the bank's booked balances with the claim -------------------------------------- */

static const struct loan_note *find_loan_note(const struct loan_claim *c, struct bytes no)
{
    for (size_t i = 0; i < c->calculation.notes_n; i++)
        if (bytes_eq(c->calculation.notes[i].no, no)) return &c->calculation.notes[i];
    return NULL;
}

/* Returns a JSON row that compares a loan note's principal in the bank's books with the claimed
 * one, or JSON null if the books state none. It uses the last balance before the claim's cutoff
 * date, and allows for principal repaid between the two dates. */
static json_t *balance_comparison_json(const struct loan_facts *f, const struct loan_claim *c,
                                       const struct loan_note *n, struct date cutoff,
                                       const json_t *claimed)
{
    const int64_t            end = cutoff.year == 0 ? INT64_MAX : date_to_days(cutoff);
    const struct loan_entry *known = NULL;
    const struct loan_entry *stated =
        n->balance != NULL && n->balance->day <= end ? n->balance : NULL;
    json_int_t since = 0;
    int64_t    repaid_fen = 0;
    for (size_t k = n->payments_n; known == NULL && k-- > 0;) {
        const struct loan_entry *e = n->payments[k];
        if (e->day >= end) continue;
        if (stated != NULL && e->day <= stated->day) break;
        if (loan_entry_has_field(e, LOAN_BALANCE)) known = e;
        else since++, repaid_fen += loan_sums_of_repayment(e).principal;
    }
    if (known == NULL) known = stated;
    if (n->books != NULL || known == NULL || (since > 0 && n->bank_balances.statement == NULL))
        return json_null();
    const struct voucher_record *r = loan_claim_source_record_of_entry(c, known);
    const struct bytes           as_of = loan_field_value(f, r, "balance.as_of");
    const struct bytes           principal = json_member_bytes(claimed, "principal");
    const struct bytes           own = loan_field_value(f, r, "balance");
    struct money                 left = {0}, booked = {0};
    const bool                   is_sum = money_decode(principal, &left) == GZ_OK;
    const int64_t                ours = money_fen(left) + repaid_fen;
    const bool                   is_rounding = is_sum && money_decode(own, &booked) == GZ_OK &&
                                               ours != money_fen(booked) &&
                                               llabs(ours - money_fen(booked)) <= LOAN_LITTLE_FEN;
    return JSON_OBJECT_OF(
        PUT("note", n->no), PUT("own", own),
        PUT("ours", is_sum ? json_of_money(money_of_fen(ours)) : json_of_bytes(principal)),
        PUT("at", as_of.n > 0 ? as_of : loan_field_value(f, r, "occurred_at")),
        PUT_IF(since > 0, "repaid_since", json_integer(since)),
        PUT_IF(is_rounding, "is_rounding", json_true()));
}

enum gz_err suit_compare_principal_with_bank_books(const struct loan_facts *f, const json_t *suit,
                                                   json_t **out)
{
    DEFER(json_unref) json_t                *list = json_array();
    DEFER(loan_claim_fini) struct loan_claim claim = {0};
    const json_t                            *notes = json_object_get(suit, "notes");
    const json_t     *results = json_object_get(json_object_get(suit, "result"), "notes");
    const struct date cutoff = json_member_date(json_object_get(suit, "claim"), "cutoff");
    const enum gz_err e = loan_claim_classify_records_by_loan_note(f, &claim);
    if (e != GZ_LIMIT) TRY(e);
    for (size_t i = 0; i < json_array_size(notes); i++) {
        const struct loan_note *n =
            find_loan_note(&claim, json_member_bytes(json_array_get(notes, i), "no"));
        if (n == NULL) continue;
        json_t *row = balance_comparison_json(f, &claim, n, cutoff, json_array_get(results, i));
        if (!json_is_null(row)) TRY(json_append(list, row));
    }
    *out = json_incref(list);
    return GZ_OK;
}
