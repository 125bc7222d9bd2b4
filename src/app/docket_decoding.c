#include "app/docket_decoding.h"

#include <limits.h>
#include <stdlib.h>

#include "base/money.h"
#include "host/json_type_conversions.h"
#include "litigation/json_value_parsers.h"
#include "litigation/judged/appeal_paper.h"
#include "litigation/loan/loan_record_fields.h"
#include "litigation/remand_for_retrial.h"
#include "litigation/reported_service.h"
#include "litigation/case/service.h"

static struct date decode_date_member(const json_t *stored, const char *member)
{
    struct date day;
    return loan_parse_beijing_date(json_member_bytes(stored, member), &day) == GZ_OK
               ? day
               : (struct date){0};
}

/* Returns the JSON value as an int, or -1 unless it is an integer between `minimum` and INT_MAX. */
static int decode_int_at_least(const json_t *value, int minimum)
{
    const json_int_t n = json_integer_value(value);
    return json_is_integer(value) && n >= minimum && n <= INT_MAX ? (int)n : -1;
}

static enum court_step_actor decode_docket_entry_actor(const json_t *stored)
{
    enum court_step_actor by = 0;
    while (by < COURT_ACTORS && !json_member_is(stored, "by", court_actor_name(by))) by++;
    return by;
}

static const json_t *first_file_of_docket_entry(const json_t *stored)
{
    return json_array_get(json_object_get(stored, "files"), 0);
}

struct docket_entry docket_entry_decode(const json_t *stored)
{
    const json_t       *party = json_object_get(stored, "party");
    struct docket_entry e = {.actor = decode_docket_entry_actor(stored),
                             .recorded_on = decode_date_member(stored, "at"),
                             .occurs_on = decode_date_member(stored, "when"),
                             .until = decode_date_member(stored, "until"),
                             .first_instalment_due = decode_date_member(stored, "first_due"),
                             .party = party == NULL ? 0 : decode_int_at_least(party, 1),
                             .days = decode_int_at_least(json_object_get(stored, "days"), 0),
                             .code_name = json_member_str(stored, "code"),
                             .result_name = json_member_str(stored, "result"),
                             .asset_number = json_member_str(stored, "thing"),
                             .text = json_member_str(stored, "text"),
                             .judge = json_member_str(stored, "judge"),
                             .room = json_member_str(stored, "room"),
                             .panel = json_member_str(stored, "panel"),
                             .court = json_member_str(stored, "court"),
                             .case_number = json_member_str(stored, "case_number"),
                             .former_number = json_member_str(stored, "former_number"),
                             .served_paper = json_member_str(stored, "serves"),
                             .names_paper = json_object_get(stored, "serves") != NULL,
                             .file_hash =
                                 json_member_str(first_file_of_docket_entry(stored), "sm3"),
                             .service_method = json_member_str(stored, "way"),
                             .received_on = decode_date_member(stored, "came_on"),
                             .published_on = decode_date_member(stored, "published_on"),
                             .is_entered = json_member_bool(stored, "entered"),
                             .has_unreadable_fields = json_object_get(stored, "set_aside") != NULL};
    e.code = docket_code_from_name(e.code_name);
    if (e.code == DOCKET_PUBLISHED)
        e.published_service = docket_code_from_name(json_member_str(stored, "service"));
    const json_t *result = json_object_get(stored, "result");
    e.result = result == NULL || json_is_string(result) || json_is_null(result)
                   ? docket_outcome_from_name(e.result_name)
                   : RESULT_UNKNOWN;
    /* A stored decision may have no result code, so a mediated settlement is
     * recognised by the word 调解 (mediation) in its text. */
    if (e.code == DOCKET_DECISION && e.result == RESULT_ABSENT && strstr(e.text, "调解") != NULL)
        e.result = RESULT_MEDIATION;
    if (e.code == DOCKET_APPEAL_DECISION && e.result == RESULT_ABSENT)
        e.result = case_decisions_result_of_text(e.text);
    if (e.code == DOCKET_APPEAL_DECISION || e.code == DOCKET_NOTICE) {
        e.paper_says = docket_outcome_from_name(json_member_str(stored, PAPER_SAYS_KEY));
        e.has_result_reason = json_member_str(stored, RESULT_REASON_KEY)[0] != 0;
    }
    e.has_recorded_at = time_decode(json_member_bytes(stored, "at"), &e.recorded_at) == GZ_OK;
    e.has_occurs_at = time_decode(json_member_bytes(stored, "when"), &e.occurs_at) == GZ_OK;
    const bool is_earlier = e.recorded_on.year != 0 && e.occurs_on.year != 0 &&
                            date_to_days(e.occurs_on) < date_to_days(e.recorded_on);
    e.on = is_earlier ? e.occurs_on : e.recorded_on;
    if (e.on.year > INPUT_YEAR_LAST) e.on = (struct date){0};
    return e;
}

static const char *docket_entry_event_time(const json_t *stored)
{
    return json_member_str(stored, json_object_get(stored, "when") != NULL ? "when" : "at");
}

/* The docket entry at `index` cancels an earlier entry; this finds that entry and marks it as
 * cancelled. Entries are matched by both entry time and event time, because the entry time is not
 * unique and can change after a database restore. If several match equally, the newest is
 * chosen. */
static void mark_cancelled_docket_entry(const json_t *list, struct docket_entry *all, size_t index)
{
    const struct docket_entry *strike = &all[index];
    const json_t              *cancellation = json_array_get(list, index);
    struct docket_entry       *found = NULL;
    int                        best = 1;
    for (struct docket_entry *e = all; e < strike; e++) {
        if (e->is_struck || e->code == DOCKET_STRUCK || e->party != strike->party ||
            strcmp(e->code_name, strike->result_name) != 0 ||
            strcmp(e->asset_number, strike->asset_number) != 0)
            continue;
        const json_t *stored = json_array_get(list, e->index);
        const int     likeness =
            2 * json_member_is(stored, "at", json_member_str(cancellation, "strikes")) +
            json_member_is(cancellation, "when", docket_entry_event_time(stored));
        if (likeness < best) continue;
        best = likeness;
        found = e;
    }
    if (found != NULL) found->is_struck = true;
}

/* A court's notice may deliver the PDF for an earlier docket entry. Returns the index of that
 * earlier entry, given the notice's index. Returns SIZE_MAX if no entry has the time and code that
 * the notice names. */
static size_t find_docket_entry_that_notice_refers_to(const json_t *list, size_t notice_index)
{
    const json_t *named = json_object_get(json_array_get(list, notice_index), "paper_of");
    for (size_t i = notice_index; named != NULL && i-- > 0;) {
        const json_t *stored = json_array_get(list, i);
        if (json_member_is(stored, "at", json_member_str(named, "at")) &&
            json_member_is(stored, "code", json_member_str(named, "code")))
            return i;
    }
    return SIZE_MAX;
}

/* Attaches the PDF of a notice to the earlier docket entry that it belongs to. The court's case
 * system reports a decision without its PDF, which the judge then sends in a notice. A later notice
 * replaces a wrong PDF. */
static void attach_notice_pdf_to_entry(const json_t *list, struct docket_entry *all,
                                       size_t notice_index)
{
    const json_t *file = first_file_of_docket_entry(json_array_get(list, notice_index));
    const bool    is_ruling = json_member_is(file, "name", "民事裁定书.pdf");
    const size_t  owner = find_docket_entry_that_notice_refers_to(list, notice_index);
    if (owner != SIZE_MAX) {
        all[owner].file_hash = all[notice_index].file_hash;
        all[owner].paper_says =
            appeal_paper_prefer(all[notice_index].paper_says, all[owner].paper_says);
        all[owner].has_result_reason |= all[notice_index].has_result_reason;
        return;
    }
    if (!json_member_is(file, "slot", "judgment")) return;
    for (size_t i = notice_index; i-- > 0;) {
        if (all[i].is_struck ||
            !docket_entry_has_code(&all[i], DOCKET_BIT(DECISION) | DOCKET_BIT(DISMISSED)) ||
            docket_entry_decides_claim(&all[i]) == is_ruling)
            continue;
        if (first_file_of_docket_entry(json_array_get(list, i)) == NULL)
            all[i].file_hash = all[notice_index].file_hash;
        return;
    }
}

static void list_valid_entries(struct docket *d)
{
    d->n = 0;
    for (const struct docket_entry *e = d->stored_entries;
         e < d->stored_entries + d->stored_entries_n; e++)
        if (!e->is_struck && !e->is_void && e->code != DOCKET_STRUCK) docket_insert_entry(d, e);
    case_decisions_number_trials(d);
    remand_drop_void_entries(d);
}

enum gz_err docket_decode(const json_t *status, struct docket *out)
{
    const json_t        *list = json_object_get(status, "docket");
    const size_t         n = json_array_size(list);
    /* The first half of the array gets all entries, and the second half those that are still
     * valid. */
    struct docket_entry *all = calloc(2 * n + 1, sizeof *all);
    if (all == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < n; i++) {
        all[i] = docket_entry_decode(json_array_get(list, i));
        all[i].index = i;
        if (all[i].code == DOCKET_STRUCK) mark_cancelled_docket_entry(list, all, i);
        if (all[i].code == DOCKET_NOTICE) attach_notice_pdf_to_entry(list, all, i);
    }
    docket_void_entries_obsoleted_by_transfer(all, n);
    appeal_paper_apply_to_docket(all, n);
    for (size_t i = 0; i < n; i++) all[i].code = reported_service_code(all, n, &all[i]);
    *out = (struct docket){.entries = all + n, .stored_entries = all, .stored_entries_n = n};
    list_valid_entries(out);
    if (service_mark_too_early(out)) list_valid_entries(out);
    return GZ_OK;
}

void docket_fini(struct docket *d)
{
    free(d->stored_entries);
    *d = (struct docket){0};
}

json_t *docket_entry_stored_json(const json_t *status, const struct docket_entry *e)
{
    return e == NULL ? NULL : json_array_get(json_object_get(status, "docket"), e->index);
}

/* The court may report a decision first, and send its PDF later with a notice. Such a notice is
 * recognised by its reference to the decision's docket entry, or by the PDF's standard file
 * name. */
const struct docket_entry *docket_find_entry_with_decision_pdf(const json_t        *status,
                                                               const struct docket *d)
{
    const struct case_decision decision = docket_find_standing_court_decision(d);
    const struct docket_entry *found = NULL;
    if (decision.newest_entry == NULL) return NULL;
    const char *name = decision.newest_entry->code == DOCKET_APPEAL_DECISION ? "二审裁判.pdf"
                       : decision.newest_entry->result == RESULT_MEDIATION   ? "民事调解书.pdf"
                                                                             : "民事判决书.pdf";
    DOCKET_EACH(e, d) {
        const json_t *file = first_file_of_docket_entry(docket_entry_stored_json(status, e));
        const size_t  owner =
            find_docket_entry_that_notice_refers_to(json_object_get(status, "docket"), e->index);
        const struct docket_entry *of = owner == SIZE_MAX ? e : &d->stored_entries[owner];
        const bool is_its = of->code == DOCKET_NOTICE
                                ? json_member_is(file, "name", name)
                                : of->code == decision.newest_entry->code &&
                                      docket_entry_decides_claim(of) && !of->is_struck;
        if (is_its && file != NULL && of->index >= decision.first_entry_index &&
            (found == NULL || e->index > found->index))
            found = e;
    }
    return found;
}

const struct docket_entry *docket_find_entry_with_orders_pdf(const json_t        *status,
                                                             const struct docket *d)
{
    const struct case_decisions list = case_decisions_read(d);
    return list.orders.newest_entry == list.title.newest_entry
               ? docket_find_entry_with_decision_pdf(status, d)
               : list.orders.paper;
}

enum case_party_role case_role_decode(const json_t *participant)
{
    if (json_member_is(participant, "role", "plaintiff")) return CASE_PLAINTIFF;
    if (json_member_is(participant, "role", "defendant")) return CASE_DEFENDANT;
    return json_member_is(participant, "role", "third_party") ? CASE_THIRD_PARTY : CASE_NO_PARTY;
}

static int64_t decode_fee_fen(const json_t *status, const char *member)
{
    struct money sum;
    return money_decode(json_member_bytes(json_object_get(status, "fee"), member), &sum) == GZ_OK
               ? money_fen(sum)
               : 0;
}

enum gz_err court_progress_decode(const json_t *status, const json_t *roster,
                                  struct court_case_progress *out)
{
    DEFER(court_progress_fini) struct court_case_progress c = {.participants_n =
                                                                   (int)json_array_size(roster)};
    TRY(docket_decode(status, &c.docket));
    c.roles = calloc((size_t)c.participants_n + 1, sizeof *c.roles);
    if (c.roles == NULL) return GZ_MEMORY;
    for (int i = 0; i < c.participants_n; i++)
        c.roles[i] = case_role_decode(json_array_get(roster, (size_t)i));
    if (court_filing_state_from_name(json_member_str(status, "state"), &c.state) != GZ_OK)
        c.state = 0;
    court_case_read_decisions(&c);
    c.is_fee_unpaid = decode_fee_fen(status, "paid") < decode_fee_fen(status, "amount");
    *out = c;
    c = (struct court_case_progress){0};
    return GZ_OK;
}

void court_progress_fini(struct court_case_progress *c)
{
    docket_fini(&c->docket);
    free(c->roles);
    *c = (struct court_case_progress){0};
}

json_t *suit_stage_json(enum suit_stage stage, enum suit_substage detail)
{
    const struct suit_stage_wording w = suit_stage_wording(stage),
                                    more = suit_substage_wording(detail);
    return json_pack(
        "{s:s, s:s, s:s, s:o*}", "code", w.code, "label", w.label, "tone",
        more.colour_class != NULL ? more.colour_class : w.colour_class, "detail",
        more.code == NULL ? NULL : json_pack("{s:s, s:s}", "code", more.code, "label", more.label));
}

json_t *docket_fields_to_cancel_entry(const json_t *stored)
{
    return json_pack("{s:s, s:s, s:s, s:O*, s:O*}", "result", json_member_str(stored, "code"),
                     "strikes", json_member_str(stored, "at"), "when",
                     docket_entry_event_time(stored), "party", json_object_get(stored, "party"),
                     "thing", json_object_get(stored, "thing"));
}

enum gz_err docket_remove_cancelled(json_t *status)
{
    DEFER(docket_fini) struct docket d = {0};
    TRY(docket_decode(status, &d));
    for (size_t i = d.stored_entries_n; i-- > 0;)
        if (d.stored_entries[i].is_struck || d.stored_entries[i].code == DOCKET_STRUCK)
            (void)json_array_remove(json_object_get(status, "docket"), i);
    return GZ_OK;
}

/* Returns whether two docket entries describe the same event, even if a clerk re-entered one of
 * them after a database restore. */
static bool is_same_docket_entry(const json_t *a, const json_t *b)
{
    static const char *const times[] = {"at", "when"};
    if (!json_equal(json_object_get(a, "code"), json_object_get(b, "code"))) return false;
    if (json_member_int(a, "party") != json_member_int(b, "party"))
        return false; /* The same step for two parties is two events, even if it happened on the
                         same day. */
    if (strcmp(json_member_str(a, "thing"), json_member_str(b, "thing")) != 0) return false;
    for (size_t i = 0; i < COUNT_OF(times); i++)
        for (size_t k = 0; k < COUNT_OF(times); k++)
            if (json_equal(json_object_get(a, times[i]), json_object_get(b, times[k]))) return true;
    return false;
}

bool docket_has_entry(const json_t *list, const json_t *stored)
{
    JSON_EACH(item, list)
        if (is_same_docket_entry(stored, item)) return true;
    return false;
}
