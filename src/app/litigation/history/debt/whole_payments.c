#include "app/litigation/history/debt/whole_payments.h"

#include <string.h>

#include "app/litigation/history/course/suit_progress.h"
#include "base/wiped_buf.h"
#include "litigation/loan/loan_note.h"
#include "litigation/payment_parts.h"

/* --- which payment a booking belongs to ------------------------------------------------------- */

struct bytes whole_payment_note_of_part(const struct loan_entry *e)
{
    return e->note != NULL ? e->note->no : loan_entry_text(e, LOAN_NOTE_NO);
}

static bool is_or_was_booked(const struct loan_entry *e)
{
    return e->kind == LOAN_KIND_REPAYMENT &&
           (e->use == LOAN_USE_COUNTS || e->use == LOAN_USE_AFTER_CALCULATION_DATE ||
            e->use == LOAN_USE_REVERSED);
}

const char *whole_payment_key(const struct loan_facts *f, const struct loan_calc_result *a,
                              const struct loan_entry *e, struct memory_pool *pool)
{
    DEFER(pool_fini) struct memory_pool scratch = {0};
    struct identifier_list              records = {0};
    struct {
        struct payment_part *all;
        size_t               n;
    } of_day = {0};
    size_t own = 0;
    if (!loan_entry_has_field(e, LOAN_TRANSACTION_NO))
        return pool_copy_string(pool, f->rows.records[e->record_index].id);
    for (const struct loan_entry *one = a->entries; one < a->entries + a->entries_n; one++) {
        if (one != e && (one->day != e->day || !is_or_was_booked(one))) continue;
        const struct voucher_record *r = &f->rows.records[one->record_index];
        const struct payment_part    part = {one->day, loan_field_value(f, r, "party.name"),
                                             loan_entry_text(one, LOAN_TRANSACTION_NO),
                                             whole_payment_note_of_part(one),
                                             loan_entry_text_is(one, LOAN_CHANNEL, "减免")};
        if (one == e) own = of_day.n;
        POOL_APPEND(&scratch, of_day, &part);
        POOL_APPEND(&scratch, records, &r->id);
    }
    pool->has_failed |= scratch.has_failed;
    if (scratch.has_failed || records.all == NULL) return "";
    return pool_copy_string(pool, records.all[payment_parts_find_first(of_day.all, of_day.n, own)]);
}

/* A transfer has no key. */
static bool is_same_key(const char *a, const char *b)
{
    return a != NULL && b != NULL && a[0] != 0 && strcmp(a, b) == 0;
}

bool whole_payment_has_both(const struct received_payment *a, const struct received_payment *b)
{
    return is_same_key(a->payment, b->payment) || strcmp(a->record, b->record) == 0;
}

bool whole_payment_is_named_by(const struct judgment_entry *e, const struct received_payment *part)
{
    return strcmp(e->related_record, part->record) == 0 ||
           (e->voucher_no[0] != 0 && is_same_key(e->related_record, part->payment));
}

/* --- joining the parts ------------------------------------------------------------------------ */

/* Returns the names with one more. A cached part has no note, and needs no name. */
static const char *add_name(const char *names, const char *note, int64_t amount_fen,
                            struct memory_pool *pool)
{
    DEFER(wiped_buf_fini) struct buf list = {0};
    if (note == NULL) return NULL;
    pool->has_failed |= buf_add_str(&list, names == NULL ? "" : names) != GZ_OK ||
                        payment_parts_add_name(bytes_str(note), amount_fen, &list) != GZ_OK;
    return pool_copy_string(pool, buf_bytes(&list));
}

static void add_part(struct received_payment *whole, const struct received_payment *part,
                     struct memory_pool *pool)
{
    if (whole->part_names == NULL)
        whole->part_names = add_name(NULL, whole->note, whole->amount, pool);
    whole->part_names = add_name(whole->part_names, part->note, part->amount, pool);
    whole->amount += part->amount;
    whole->principal += part->principal;
    whole->doubted += part->doubted;
    whole->divided_amount += part->divided_amount;
}

struct received_payment_list whole_payments_join(struct received_payment_list parts,
                                                 struct memory_pool          *pool)
{
    struct received_payment_list payments = {0};
    POOL_EACH(part, parts) {
        struct received_payment *whole = NULL;
        POOL_EACH(one, payments)
            if (one->place == part->place && is_same_key(one->payment, part->payment)) whole = one;
        if (whole != NULL) add_part(whole, part, pool);
        else POOL_APPEND(pool, payments, part);
    }
    return payments;
}

static enum payment_place place_of_receipt(const struct suit_in_history        *suit,
                                           const struct suit_recovered_payment *r)
{
    POOL_EACH(m, suit->received_payments)
        if (strcmp(m->record, r->record) == 0) return m->place;
    return PAYMENT_UNPLACED;
}

static int64_t booked_fen(const struct suit_recovered_payment *r)
{
    return payment_breakdown_total(r->parts) + r->in_doubt;
}

static void add_receipt(struct suit_recovered_payment       *whole,
                        const struct suit_recovered_payment *part, struct memory_pool *pool)
{
    if (whole->part_names == NULL)
        whole->part_names = add_name(NULL, whole->note, booked_fen(whole), pool);
    whole->part_names = add_name(whole->part_names, part->note, booked_fen(part), pool);
    whole->parts.principal += part->parts.principal;
    whole->parts.interest += part->parts.interest;
    whole->parts.costs += part->parts.costs;
    whole->parts.excess += part->parts.excess;
    whole->parts.unsplit += part->parts.unsplit;
    whole->in_doubt += part->in_doubt;
    whole->is_judged |= part->is_judged;
}

/* The reports have a column of their own for money on a written-off note. */
struct suit_recovered_payments whole_payments_join_receipts(const struct suit_in_history  *suit,
                                                            struct suit_recovered_payments parts,
                                                            struct memory_pool            *pool)
{
    struct suit_recovered_payments payments = {0};
    POOL_EACH(part, parts) {
        struct suit_recovered_payment *whole = NULL;
        POOL_EACH(one, payments)
            if (date_is_same(one->on, part->on) && is_same_key(one->payment, part->payment) &&
                one->is_written_off == part->is_written_off &&
                place_of_receipt(suit, one) == place_of_receipt(suit, part))
                whole = one;
        if (whole != NULL) add_receipt(whole, part, pool);
        else POOL_APPEND(pool, payments, part);
    }
    return payments;
}

/* --- a court's money -------------------------------------------------------------------------- */

bool whole_payment_is_unconfirmed(const struct loan_history *h, const struct suit_in_history *suit,
                                  const struct received_payment *m)
{
    if (m->is_staff_entered_transfer || m->other_contract != NULL ||
        strcmp(m->channel, MONEY_FROM_COURT) != 0)
        return false;
    return days_since_1970_or_zero(m->on) >=
           loan_event_days_since_1970(suit_last_event_of_kinds(h, suit->reference, ON(FILED)));
}

int64_t whole_payments_in_doubt(const struct suit_in_history *suit, struct date day)
{
    int64_t sum = 0;
    POOL_EACH(r, suit->receipts) sum += date_is_before(day, r->on) ? 0 : r->in_doubt;
    return sum;
}
