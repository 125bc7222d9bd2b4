#include "app/litigation/history/acts/manual_entries.h"

#include <string.h>

#include "app/evidence/enter_record_by_hand.h"
#include "base/beijing.h"
#include "base/case_number.h"
#include "base/time.h"
#include "document/imported_record.h"
#include "host/json_type_conversions.h"
#include "litigation/judged/appeal_paper.h"
#include "litigation/judged/delivered_paper.h"
#include "store/litigation/rights_waiver_request.h"

#define ON_DECISIONS                                                                               \
    (ON(DECIDED) | ON(DECISION_SERVED) | ON(SETTLEMENT_SERVED) | ON(APPEAL_DECIDED) |              \
     ON(FINAL_SERVED) | ON(EFFECTIVE))

/* An imported entry's reason begins with its batch and its row, in brackets. */
static bool is_of_same_row(const struct manual_entry *a, const struct manual_entry *b)
{
    const char *end = strstr(a->reason, "）");
    return bytes_starts(bytes_str(a->reason), BYTES_LIT(IMPORT_REASON_FRONT)) && end != NULL &&
           strncmp(a->reason, b->reason, (size_t)(end - a->reason)) == 0;
}

static bool is_presumed_from(const struct manual_entry *e, const struct manual_entry *application)
{
    return e->kind == EVENT_EFFECTIVE && !date_is_known(e->on) &&
           json_member_bytes(e->field_values, "until").n == 0 && is_of_same_row(application, e);
}

static struct date day_of_application(const struct manual_entry *e)
{
    const char *text = strstr(e->reason, ENFORCED_ON_FRONT);
    struct date day = e->on;
    if (date_is_known(day) || text == NULL) return day;
    return date_decode(bytes_str(text + strlen(ENFORCED_ON_FRONT)), &day) == GZ_OK ? day : e->on;
}

static bool has_orders_or_transfers(const struct loan_facts *f, const char *suit)
{
    LOAN_RECORD_EACH(r, f) {
        const struct bytes event = voucher_recorded(r, BYTES_LIT("event"));
        if (record_is_current_and_of_kind(f, r, JUDGMENT_KIND) &&
            bytes_equal_c_string(loan_field_value(f, r, "suit"), suit) &&
            (bytes_eq(event, BYTES_LIT("part")) || bytes_eq(event, BYTES_LIT("transfer"))))
            return true;
    }
    return false;
}

/* Only a decision can be enforced, so a later decision proves that the day was the freeze's.
 * Without one, any other sign of an enforcement keeps the application. LAW 民事诉讼法#247 */
static bool is_day_of_freeze(const struct loan_facts *f, const struct manual_entries *entries,
                             const struct manual_entry *application)
{
    const int32_t day = days_since_1970_or_zero(day_of_application(application));
    bool          has_number = false, is_decided_later = false, is_enforced = false;
    POOL_EACH(e, *entries) {
        const loan_event_set kind = ON_KIND(e->kind);
        has_number |= e->kind == EVENT_FILED && is_of_same_row(application, e) &&
                      case_number_type_is_cited(CASE_TYPE_FREEZE, e->reason);
        if (e->state != ENTERED_IN_FORCE || strcmp(e->suit, application->suit) != 0) continue;
        is_enforced |= (kind & (ON_ENFORCEMENT_STEPS | ON(ENFORCEMENT_ENDED))) != 0;
        if ((kind & ON_DECISIONS) == 0 || is_presumed_from(e, application)) continue;
        /* A later import presumes the effect of its own judgment, which has an entry too. */
        if (e->kind == EVENT_EFFECTIVE && !date_is_known(e->on) && !is_of_same_row(application, e))
            continue;
        if (days_since_1970_or_zero(e->on) <= day) return false;
        is_decided_later = true;
    }
    return has_number && day != 0 &&
           (is_decided_later || (!is_enforced && !has_orders_or_transfers(f, application->suit)));
}

void freeze_days_drop_entries(const struct loan_facts *f, struct manual_entries *entries)
{
    for (size_t i = entries->n; i-- > 0;) {
        const struct manual_entry application = entries->all[i];
        if (application.kind != EVENT_ENFORCEMENT || application.state != ENTERED_IN_FORCE ||
            !is_day_of_freeze(f, entries, &application))
            continue;
        size_t kept_n = 0;
        POOL_EACH(e, *entries)
            if (strcmp(e->first_record, application.first_record) != 0 &&
                !is_presumed_from(e, &application))
                entries->all[kept_n++] = *e;
        i = entries->n = kept_n;
    }
}

void manual_entries_fini(struct manual_entries *list)
{
    json_decref(list->json_owner);
    pool_fini(&list->pool);
}

struct entered_fee_sum manual_entry_fee_sum(const json_t *fields)
{
    const char *rest = json_member_str(fields, "rest");
    const char *subject = json_member_str(fields, REFUND_SUBJECT_KEY);
    return (struct entered_fee_sum){money_fen(json_member_money(fields, "sum")),
                                    money_fen(json_member_money(fields, "extra")),
                                    fee_kind_named(json_member_str(fields, "fee_kind")),
                                    strcmp(rest, FEE_REFUND_IN_PART) == 0,
                                    json_member_str(fields, "payment_code"),
                                    .subject = subject[0] == 0 ? REFUNDS_UNSTATED
                                               : strcmp(subject, REFUND_OF_OUTLAY) == 0
                                                   ? REFUNDS_OUTLAY
                                                   : REFUNDS_COURT_FEE,
                                    .says_if_part = rest[0] != 0,
                                    .has_reason = json_member_str(fields, FEE_REASON_KEY)[0] != 0};
}

/* Decodes the record of a manual entry. If the record only revokes, confirms or sends back another
 * entry, the result's `form` is NULL. */
static struct manual_entry decode_manual_entry_record(const struct voucher_record *r,
                                                      struct manual_entries       *list)
{
    const struct bytes event = voucher_recorded(r, BYTES_LIT("event"));
    const char        *record = pool_copy_string(&list->pool, r->id);
    json_t            *members = json_object();
    struct time        at;
    for (const struct manual_entry_field *m = entered_members;
         m < entered_members + entered_members_n; m++)
        json_member_set(members, m->key, voucher_recorded(r, bytes_str(m->record_field)));
    json_member_set(members, "event", event);
    json_member_set(members, "reason", voucher_recorded(r, BYTES_LIT("reason")));
    if (time_decode(voucher_recorded(r, BYTES_LIT("occurred_at")), &at) == GZ_OK)
        json_object_set_new(members, "on", json_of_date(date_in_beijing(at)));
    struct manual_entry e = {
        .form = manual_entry_form_of_event(pool_copy_string(&list->pool, event)),
        .kind = loan_event_kind_from_name(event),
        .requested_record = manual_entry_requested_record(members),
        .on = json_member_date(members, "on"),
        .record = record,
        .first_record = record,
        .scan_record = voucher_recorded(r, BYTES_LIT("proof")).n > 0 ? record : "",
        .entered_by = pool_copy_string(&list->pool, voucher_recorded(r, BYTES_LIT("collected_by"))),
        .reason = json_member_str(members, "reason"),
        .suit = json_member_str(members, "suit"),
        .code = json_member_str(members, "code"),
        .case_no = json_member_str(members, "case_no"),
        .related_record = pool_copy_string(&list->pool, voucher_recorded(r, BYTES_LIT("about"))),
        .overruled_court_dates =
            pool_copy_string(&list->pool, voucher_recorded(r, BYTES_LIT("court_days"))),
        .sum = manual_entry_fee_sum(members),
        .has_result_reason = voucher_recorded(r, BYTES_LIT(RESULT_REASON_KEY)).n > 0,
        .field_values = members};
    if (strcmp(e.code, UNKNOWN_DAY_CODE) == 0) e.on = (struct date){0};
    const struct bytes says = voucher_recorded(r, BYTES_LIT(PAPER_SAYS_KEY));
    if (says.n > 0) e.paper_says = docket_outcome_from_name(pool_copy_string(&list->pool, says));
    e.review = discrepancy_resolution_chosen_by_form(e.form);
    (void)(money_decode(voucher_recorded(r, BYTES_LIT("difference")), &e.shortfall) == GZ_OK);
    e.voucher = bytes_starts(bytes_str(e.reason), BYTES_LIT(FEE_VOUCHER_FRONT))
                    ? e.reason + strlen(FEE_VOUCHER_FRONT)
                    : "";
    e.court_fee_charged.is_known = money_decode(voucher_recorded(r, BYTES_LIT("fee_asked")),
                                                &e.court_fee_charged.sum) == GZ_OK;
    list->pool.has_failed |= json_array_append_new(list->json_owner, members) != 0;
    return e;
}

/* Returns the newest version of the entry with this evidence number, or NULL. */
static struct manual_entry *find_newest_entry_version(const struct manual_entries *list,
                                                      struct bytes                 record)
{
    struct manual_entry *found = NULL;
    POOL_EACH(e, *list)
        if (bytes_eq(bytes_str(e->record), record) ||
            (found != NULL && strcmp(e->first_record, found->first_record) == 0))
            found = e;
    return found;
}

/* Adds the record of a manual entry to the list. A correction is inserted directly after the entry
 * that it replaces, because the order of events within a day matters. */
static enum gz_err add_record_to_manual_entries(const struct voucher_record *r,
                                                struct manual_entries       *list)
{
    struct manual_entry  e = decode_manual_entry_record(r, list);
    struct manual_entry *earlier =
        e.review != REVIEW_NONE ? NULL
                                : find_newest_entry_version(list, bytes_str(e.related_record));
    const size_t at = earlier == NULL ? list->n : (size_t)(earlier - list->all) + 1;
    TRY(pool_check_for_failed_allocation(&list->pool));
    if (earlier != NULL && e.form == NULL) {
        if (json_member_is(e.field_values, "event", "taken_back")) earlier->state = ENTERED_REVOKED;
        earlier->answered_by = e.entered_by;
        earlier->answer_reason = e.reason;
    } else if (earlier != NULL) {
        earlier->state = ENTERED_REPLACED;
        e.first_record = earlier->first_record;
        if (e.scan_record[0] == 0) e.scan_record = earlier->scan_record;
        if (e.voucher[0] == 0) e.voucher = earlier->voucher;
    }
    if (e.form == NULL) return GZ_OK;
    POOL_APPEND(&list->pool, *list, &e);
    TRY(pool_check_for_failed_allocation(&list->pool));
    memmove(&list->all[at + 1], &list->all[at], (list->n - 1 - at) * sizeof e);
    list->all[at] = e;
    return GZ_OK;
}

static enum gz_err load_waiver_review_state(struct db *db, struct manual_entry *entry)
{
    static const enum manual_entry_state states[] = {[WAIVER_PENDING] = ENTERED_AWAITS_REVIEW,
                                                     [WAIVER_CONFIRMED] = ENTERED_IN_FORCE,
                                                     [WAIVER_RETURNED] = ENTERED_SENT_BACK,
                                                     [WAIVER_WITHDRAWN] = ENTERED_REVOKED};
    struct waiver_request                w = {.state = WAIVER_RETURNED};
    const enum gz_err                    e = waiver_request_get(db, bytes_str(entry->record), &w);
    if (e != GZ_MISSING) TRY(e);
    entry->state = states[w.state];
    return GZ_OK;
}

/* Returns true if this record is a manual entry that staff made through this system's forms. A
 * record sent by another system does not count, because its date, proof and author were not
 * validated. */
static bool is_manual_entry_record(const struct loan_facts *f, const struct voucher_record *r)
{
    return record_is_current_and_of_kind(f, r, ENTERED_KIND) &&
           bytes_eq(r->source, BYTES_LIT(ENTERED_SOURCE));
}

enum gz_err manual_entries_read(struct db *db, const struct loan_facts *f,
                                struct manual_entries *out)
{
    DEFER(manual_entries_fini) struct manual_entries list = {.json_owner = json_array()};
    for (size_t i = 0; i < f->rows.records_n; i++)
        if (is_manual_entry_record(f, &f->rows.records[i]))
            TRY(add_record_to_manual_entries(&f->rows.records[i], &list));
    POOL_EACH(e, list)
        if (e->kind == EVENT_WAIVED || e->requested_record != NULL)
            TRY(load_waiver_review_state(db, e));
    freeze_days_drop_entries(f, &list);
    *out = list;
    list = (struct manual_entries){0};
    return GZ_OK;
}
