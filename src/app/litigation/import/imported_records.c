#include "app/litigation/import/imported_records.h"

#include <stdio.h>

#include "app/evidence/enter_record_by_hand.h"
#include "app/litigation/history/acts/loan_sources.h"
#include "app/litigation/history/acts/manual_entries.h"
#include "app/litigation/history/acts/manual_event_forms.h"
#include "app/litigation/history/acts/staff_judgment_entries.h"
#include "app/litigation/history/course/confirmed_balance.h"
#include "app/litigation/history/course/suit_decision.h"
#include "app/litigation/history/debt/debt_json.h"
#include "base/wiped_buf.h"

#define TEXT(value) w->c->values[value]
#define HAS(value)  imported_case_has(w->c, value)

enum { ENTRY_FIELDS_MAX = 64 };

struct case_writer {
    const struct case_revision   *r;
    const struct imported_case   *c;
    const struct stored_case     *stored;
    const struct imported_origin *origin;
    struct import_records        *list;
    const char                   *day; /* of the suit's latest step so far */
};
/* Names and values in turn, as IMPORT_FIELDS has them. */
struct field_list {
    const char *all[2 * ENTRY_FIELDS_MAX + 1];
    size_t      n;
};

static void add_field(struct field_list *list, const char *name, const char *value)
{
    assert(list->n + 2 < COUNT_OF(list->all));
    list->all[list->n++] = name;
    list->all[list->n++] = value;
}

static void add_fields_of_values(const struct case_writer *w, const struct imported_field *fields,
                                 struct field_list *list)
{
    for (; fields->name != NULL; fields++) add_field(list, fields->name, TEXT(fields->value));
}

static enum gz_err add_record(const struct case_writer *w, const char *kind,
                              const char *const *fields, const char *const *defaults)
{
    return import_records_add(w->list, &(struct import_record){kind, fields, .defaults = defaults});
}

/* --- events ----------------------------------------------------------------------------------- */

struct imported_event {
    const char                *event, *day;
    const struct manual_entry *replaced; /* or NULL */
    struct field_list          fields;
    struct buf                 details; /* for the reason */
};

static void imported_event_fini(struct imported_event *e)
{
    wiped_buf_fini(&e->details);
}

/* An event without a day is placed at the step before it, and marked (unknown_days.h). A correction
 * keeps the fields that no column has. */
static enum gz_err add_event(struct case_writer *w, struct imported_event *e)
{
    DEFER(wiped_buf_fini) struct buf reason = {0};
    char                             at[TIME_TEXT_SIZE];
    const bool                       is_known = e->day[0] != 0;
    (void)snprintf(at, sizeof at, "%s 00:00:00", is_known ? e->day : w->day);
    TRY(buf_add_all(&reason, w->origin->reason, is_known ? "" : "。查明日期后请更正"));
    TRY(buf_add(&reason, buf_bytes(&e->details)));
    TRY(buf_add_byte(&reason, 0));
    add_field(&e->fields, "right", is_known ? "" : UNKNOWN_DAY_CODE);
    if (is_known || e->replaced == NULL) add_field(&e->fields, "occurred_at", at);
    add_field(&e->fields, "suit", w->origin->reference);
    for (size_t i = 0; e->replaced != NULL && i < entered_members_n; i++) {
        const char *field = entered_members[i].record_field;
        const char *kept = stored_case_entry_field(w->stored, e->replaced, field);
        if (kept[0] != 0) add_field(&e->fields, field, kept);
    }
    return add_record(w, ENTERED_KIND, e->fields.all,
                      IMPORT_FIELDS("event", e->event, "title",
                                    manual_entry_form_of_event(e->event)->title, "reason",
                                    (const char *)reason.p, "about",
                                    e->replaced == NULL ? "" : e->replaced->record));
}

static enum gz_err add_defendants(const struct case_writer *w, struct imported_event *filing)
{
    DEFER(wiped_buf_fini) struct buf keys = {0};
    if (filing->replaced != NULL)
        TRY(buf_add_str(&keys, stored_case_entry_field(w->stored, filing->replaced, "parties")));
    POOL_EACH(p, w->c->parties) TRY(buf_add_all(&keys, keys.n > 0 ? "、" : "", p->key));
    add_field(&filing->fields, "parties", pool_copy_string(w->c->pool, buf_bytes(&keys)));
    POOL_EACH(number, w->c->numbers) TRY(buf_add_all(&filing->details, "；", *number));
    return GZ_OK;
}

static enum gz_err add_step(struct case_writer *w, enum imported_step step,
                            const struct manual_entry *replaced)
{
    const struct imported_step_shape                *shape = &imported_steps[step];
    DEFER(imported_event_fini) struct imported_event e = {
        imported_steps_event(w->c, step), shape->day == CASE_VALUES ? "" : TEXT(shape->day),
        .replaced = replaced};
    /* After a transfer, the case's court is no longer that of its filing. */
    if (step != IMPORTED_FILING || replaced == NULL || (w->r->changed & CASE_VALUE(COL_COURT)))
        add_fields_of_values(w, shape->fields, &e.fields);
    if (step == IMPORTED_FILING) TRY(add_defendants(w, &e));
    if (strcmp(e.event, SETTLEMENT_EVENT) == 0 &&
        (replaced == NULL || replaced->kind != EVENT_SETTLEMENT_SERVED))
        add_field(&e.fields, "party", "bank");
    if (step == IMPORTED_DECISION && !HAS(COL_PAPER) && !HAS(CASE_APPEAL_NUMBER))
        TRY(buf_add_str(&e.details, PAPER_UNSTATED_REASON));
    if (step == IMPORTED_APPEAL) {
        e.day = pool_copy_string(
            w->c->pool, bytes_str(replaced == NULL ? "" : iso_date_text_of(replaced->on).text));
        TRY(buf_add_all(&e.details, "；", TEXT(CASE_APPEAL_NUMBER)));
    }
    if (step == IMPORTED_APPLICATION && HAS(COL_ENFORCED))
        TRY(buf_add_all(&e.details, ENFORCED_ON_FRONT, TEXT(COL_ENFORCED)));
    return add_event(w, &e);
}

static enum gz_err revoke_entry(const struct case_writer *w, const struct manual_entry *entry)
{
    return add_record(w, ENTERED_KIND,
                      IMPORT_FIELDS("event", "taken_back", "title", "撤销登记", "about",
                                    entry->record, "reason", w->origin->reason),
                      NULL);
}

/* A step that was implied before and has no entry was revoked, so only a new value brings it back.
 * An appeal that is now decided keeps its entry. */
static enum gz_err revise_step(struct case_writer *w, enum imported_step step)
{
    const struct manual_entry *entry = w->stored == NULL ? NULL : w->stored->steps[step];
    const bool                 was_implied =
        w->stored != NULL && imported_steps_include(&w->stored->in_force, step);
    const bool is_changed = (w->r->changed & imported_steps_values(w->c, step)) != 0 ||
                            (step == IMPORTED_FILING && w->c->parties.n > 0);
    if (!imported_steps_include(w->c, step))
        return entry != NULL && was_implied && step != IMPORTED_APPEAL ? revoke_entry(w, entry)
                                                                       : GZ_OK;
    return is_changed || (entry == NULL && !was_implied) ? add_step(w, step, entry) : GZ_OK;
}

static enum gz_err revise_steps(struct case_writer *w)
{
    for (enum imported_step step = 0; step < IMPORTED_STEPS; step++) {
        const size_t day = imported_steps[step].day;
        if (step == IMPORTED_APPLICATION && w->stored != NULL)
            POOL_EACH(earlier, w->stored->earlier)
                if (strlen(*earlier) == strlen(w->day) && strcmp(*earlier, w->day) > 0)
                    w->day = *earlier;
        TRY(revise_step(w, step));
        if (day != CASE_VALUES && HAS(day) && imported_steps_include(w->c, step))
            w->day = TEXT(day);
    }
    return GZ_OK;
}

/* A correction keeps the name and the identifiers of its entry, which may have none. */
static enum gz_err add_freeze(struct case_writer *w, const struct imported_freeze *f)
{
    struct imported_event e = {"preserved", .day = f->of[FREEZE_ON]};
    if (f->replaced_record[0] != 0) {
        e.replaced = stored_case_find_entry(w->stored, f->replaced_record);
        add_field(&e.fields, "suit", e.replaced->suit);
    } else {
        add_field(&e.fields, "thing", f->of[FREEZE_ASSET]);
        add_field(&e.fields, "thing_id", f->thing_id);
        add_field(&e.fields, "freeze_id", f->freeze_id);
    }
    add_field(&e.fields, "thing_kind", f->of[FREEZE_KIND]);
    add_field(&e.fields, "until", f->of[FREEZE_UNTIL]);
    add_field(&e.fields, "thing_owner", f->of[FREEZE_OWNER]);
    add_field(&e.fields, "freeze_rank", f->of[FREEZE_RANK]);
    return add_event(w, &e);
}

/* --- sums ------------------------------------------------------------------------------------- */

/* It rests on the operative part of the balance that it follows, so a newer part still stops it. */
static enum gz_err add_balance(const struct case_writer *w)
{
    struct field_list fields = {0};
    char              rate[48] = "", compound[48] = "";
    const bool        bears_interest = imported_case_is_above_zero(w->c, COL_RATE);
    const char       *reference = w->origin->reference;
    if (!(w->r->changed & CASE_BALANCE_VALUES) || !HAS(COL_PRINCIPAL)) return GZ_OK;
    if (bears_interest) (void)snprintf(rate, sizeof rate, "年利率%s%%", TEXT(COL_RATE));
    if (HAS(COL_COMPOUND_RATE) && HAS(COL_RATE))
        (void)snprintf(compound, sizeof compound, BALANCE_NO_COMPOUND);
    if (bears_interest && imported_case_is_above_zero(w->c, COL_COMPOUND_RATE))
        (void)snprintf(compound, sizeof compound, "年利率%s%%", TEXT(COL_COMPOUND_RATE));
    add_fields_of_values(w, imported_steps_balance, &fields);
    if (w->stored != NULL && w->stored->only_compares_ledger)
        add_field(&fields, BALANCE_BESIDE_ORDERS, "是");
    else if (w->stored != NULL && w->stored->balance != NULL)
        add_field(
            &fields, "about",
            pool_copy_string(w->c->pool, voucher_recorded(w->stored->balance, BYTES_LIT("about"))));
    /* Without a rate the interest follows orders that nobody has entered, so none runs. */
    const char *runs = confirmed_balance_interest_labels[bears_interest  ? RESTART_AT_NAMED_RATE
                                                         : HAS(COL_RATE) ? RESTART_WITHOUT_INTEREST
                                                                         : RESTART_AS_JUDGED];
    const char *delay = HAS(COL_DELAY) || imported_case_lacks_rule_of_delay(w->c)
                            ? TEXT(COL_DELAY)
                            : confirmed_balance_delay_labels[true];
    TRY(add_record(w, JUDGMENT_KIND, fields.all,
                   IMPORT_FIELDS("event", "balance", "title", "余额核定", "suit", reference,
                                 "reason", BALANCE_FROM_SHEET, "runs", runs, "rate_text", rate,
                                 "compound_rate", compound, "delay", delay)));
    return add_record(w, JUDGMENT_KIND,
                      IMPORT_FIELDS("event", "balance_approved", "title", "批准余额核定", "suit",
                                    reference, "about", import_previous_record, "collected_by",
                                    import_reviewer),
                      NULL);
}

/* An agreement may change the debt, and a sheet has neither its day nor its terms. */
static enum gz_err stop_sum_for_agreement(const struct case_writer *w)
{
    if (!(w->r->changed & CASE_VALUE(COL_END)) || strcmp(TEXT(COL_END), END_AGREED) != 0)
        return GZ_OK;
    return add_record(w, JUDGMENT_KIND,
                      IMPORT_FIELDS("event", "stop", "title", "登记影响欠款的事项", "suit",
                                    w->origin->reference, "reason", AGREEMENT_STOP, "day",
                                    HAS(COL_BALANCE_DAY) ? TEXT(COL_BALANCE_DAY) : w->day),
                      NULL);
}

static enum gz_err add_totals(const struct case_writer *w)
{
    const char          *until = w->r->recovered_until;
    const case_value_set stated = w->r->changed | w->r->restated;
    const bool           has_year = (stated & CASE_VALUE(COL_RECOVERED_IN_YEAR)) != 0;
    if (!(stated & CASE_TOTALS)) return GZ_OK;
    if (!(stated & CASE_VALUE(COL_RECOVERED)))
        until = w->stored == NULL ? ""
                                  : import_comparison_field(&w->stored->facts, w->stored->totals,
                                                            "recovered_until", w->c->pool)
                                        .text;
    return add_record(w, TOTALS_KIND,
                      IMPORT_FIELDS("suit", w->origin->reference, "claimed", TEXT(COL_CLAIMED),
                                    "recovered", TEXT(COL_RECOVERED), "recovered_until", until,
                                    "in_year", has_year ? TEXT(COL_RECOVERED_IN_YEAR) : "",
                                    "in_year_until", has_year ? w->r->recovered_until : ""),
                      NULL);
}

static enum gz_err add_write_off(const struct case_writer *w)
{
    if (!(w->r->changed & CASE_VALUE(COL_WRITTEN_OFF))) return GZ_OK;
    if (w->stored != NULL && w->stored->write_off != NULL)
        return import_records_correct(
            w->list,
            &(struct import_correction){w->stored->write_off, "occurred_on", TEXT(COL_WRITTEN_OFF),
                                        .reason = w->origin->reason});
    return add_record(w, "loan.status",
                      IMPORT_FIELDS("status", "核销", "occurred_on", TEXT(COL_WRITTEN_OFF)), NULL);
}

/* --- the case --------------------------------------------------------------------------------- */

static enum gz_err add_ledger(const struct case_writer *w)
{
    const struct loan_branch *lent_by = w->origin->lent_by;
    const char               *securities = w->r->securities;
    if (w->stored != NULL) {
        const struct import_correction c = {
            loan_newest_record_of_kind(&w->stored->facts, LEDGER_KIND, 0), LEDGER_SECURITIES,
            securities, .reason = w->origin->reason};
        TRY(ledger_parties_correct(w->stored, w->r->party_changes, c.reason, w->list));
        return securities == NULL || c.record == NULL ? GZ_OK : import_records_correct(w->list, &c);
    }
    return add_record(w, LEDGER_KIND,
                      IMPORT_FIELDS("lender", lent_by->lender, "sub_branch", lent_by->sub_branch,
                                    "borrower.name", TEXT(COL_BORROWERS), "parties",
                                    ledger_parties_encode(w->c), LEDGER_SECURITIES,
                                    securities == NULL ? "" : securities),
                      NULL);
}

enum gz_err imported_records_list(const struct case_revision   *r,
                                  const struct imported_origin *origin, struct import_records *out)
{
    const struct iso_date_text today = iso_date_text_of(r->revised.today);
    const char                *first_day = imported_case_first_day(&r->revised);
    if (first_day[0] == 0) first_day = today.text;
    struct case_writer w = {r, &r->revised, r->stored, origin, out, first_day};
    TRY(add_ledger(&w));
    TRY(revise_steps(&w));
    const char *last_day = w.day;
    w.day = first_day;
    POOL_EACH(f, r->revised.freezes) TRY(add_freeze(&w, f));
    w.day = last_day;
    TRY(add_balance(&w));
    TRY(stop_sum_for_agreement(&w));
    TRY(add_totals(&w));
    TRY(add_write_off(&w));
    return pool_check_for_failed_allocation(r->revised.pool);
}
