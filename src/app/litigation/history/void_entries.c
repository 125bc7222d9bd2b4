#include "app/litigation/history/confirmed_balance.h"
#include "app/litigation/history/void_entries.h"

#include <stdio.h>
#include <string.h>

#include "app/litigation/history/court_reported_appeal.h"
#include "app/litigation/history/suit_judgment_state.h"
#include "app/litigation/history/suit_progress.h"
#include "base/chinese_date.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "store/evidence/record.h"

static bool is_settlement(const struct docket_entry *e)
{
    return e->result == RESULT_MEDIATION || e->result == RESULT_SETTLED;
}

/* Whether the struck entry only repeated another, or its judgment's PDF was entered again. A 调解书
 * that is issued again must be signed again. */
static bool still_stands(const struct docket *d, const struct docket_entry *e,
                         const struct docket_entry *strike)
{
    const struct case_decisions list = case_decisions_read(d);
    const struct case_decision *newest = e->code == DOCKET_DECISION ? &list.first : &list.appeal;
    DOCKET_EACH(other, d) {
        if (other->code != e->code || !docket_entry_decides_claim(other)) continue;
        const bool stood = other->index < strike->index;
        if (e->file_hash[0] == 0
                ? stood && newest->newest_entry != NULL &&
                      other->index >= newest->first_entry_index &&
                      is_settlement(other) == is_settlement(e)
                : strcmp(other->file_hash, e->file_hash) == 0 && (stood || !is_settlement(e)))
            return true;
    }
    return false;
}

/* Returns the entry that strikes the decision `e`, or NULL if the decision still stands. */
static const struct docket_entry *find_strike(const struct docket *d, const struct docket_entry *e)
{
    if (!e->is_struck || !docket_entry_decides_claim(e)) return NULL;
    for (const struct docket_entry *s = e; s < d->stored_entries + d->stored_entries_n; s++)
        if (s->code == DOCKET_STRUCK && strcmp(s->result_name, e->code_name) == 0 &&
            (!s->has_occurs_at ||
             time_cmp(s->occurs_at, e->has_occurs_at ? e->occurs_at : e->recorded_at) == 0))
            return still_stands(d, e, s) ? NULL : s;
    return NULL;
}

static bool is_confirmed_again(const struct docket *d, const struct docket_entry *part)
{
    for (const struct docket_entry *e = part + 1; e < d->stored_entries + d->stored_entries_n; e++)
        if (e->code == part->code && strcmp(e->file_hash, part->file_hash) == 0) return true;
    return false;
}

struct void_papers void_entries_read_docket(const struct docket *d, struct memory_pool *pool)
{
    const struct case_decisions list = case_decisions_read(d);
    const char                 *standing = docket_entry_file_hash(list.orders.operative_part_entry);
    struct void_papers          papers = {0};
    size_t                      struck_until = 0, stated_at = 0;
    DOCKET_EACH(e, d)
        if (stated_at == 0 && e->index >= list.appeal.first_entry_index &&
            e->result == list.result &&
            (e->result == RESULT_CHANGED || e->result == RESULT_SETTLED))
            stated_at = e->index;
    for (size_t i = 0; i < d->stored_entries_n; i++) {
        const struct docket_entry *e = &d->stored_entries[i], *strike = find_strike(d, e);
        if (e->result == RESULT_RESTARTS && !e->is_struck)
            papers.restarted_ms = time_to_ms(e->recorded_at);
        if (strike != NULL) {
            const struct struck_judgment one = {e->code == DOCKET_APPEAL_DECISION, is_settlement(e),
                                                e->on, strike->recorded_on,
                                                time_to_ms(strike->recorded_at)};
            POOL_APPEND(pool, papers, &one);
            struck_until = strike->index;
        }
        const bool is_void = (e->is_struck && i < struck_until) ||
                             (i > list.appeal.first_entry_index && i < stated_at);
        if (e->code != DOCKET_OPERATIVE || !is_void || strcmp(e->file_hash, standing) == 0 ||
            is_confirmed_again(d, e))
            continue;
        const struct bytes digest = bytes_str(pool_copy_string(pool, bytes_str(e->file_hash)));
        if (digest.n > 0) POOL_APPEND(pool, papers.part_digests, &digest);
    }
    return papers;
}

void void_entries_spare_marked_suits(struct reported_appeals *appeals, const struct loan_history *h)
{
    POOL_EACH(a, *appeals)
        if (a->void_papers.n > 0 &&
            upgrade_mark_is_paid(&loan_history_suit_by_reference(h, a->suit)->upgrade))
            a->void_papers = (struct void_papers){0};
}

/* The bank gave up only the period that it knew, even if the new one starts on the same day. */
static enum gz_err mark_waiver(struct db *db, const struct void_papers *papers,
                               struct loan_event *e)
{
    DEFER(record_fini) struct record r = {0};
    if (papers->restarted_ms == 0 ||
        !(bytes_equal_c_string(e->code, "appeal") || bytes_equal_c_string(e->code, "refusal")))
        return GZ_OK;
    TRY(record_get(db, bytes_str(e->record), &r));
    if (r.received_ms < papers->restarted_ms) e->kind = EVENT_UNKNOWN;
    return GZ_OK;
}

static bool rests_on(const struct struck_judgment *struck, struct date on, int64_t entered_ms)
{
    return days_since_1970_or_zero(on) >= days_since_1970_or_zero(struck->on) &&
           entered_ms < struck->struck_ms;
}

static enum gz_err mark_event(struct db *db, const struct reported_appeal *a, struct loan_event *e,
                              struct loan_history *h)
{
    if (e->kind == EVENT_WAIVED) return mark_waiver(db, &a->void_papers, e);
    POOL_EACH(struck, a->void_papers) {
        DEFER(record_fini) struct record r = {0};
        const loan_event_set             steps =
            (struck->is_of_appeal ? ON(FINAL_SERVED) : ON(DECIDED) | ON(DECISION_SERVED)) |
            (struck->is_settlement ? ON(SETTLEMENT_SERVED) : 0);
        char text[256];
        if (!loan_event_kind_is_in(e, steps | ON(EFFECTIVE))) continue;
        TRY(record_get(db, bytes_str(e->record), &r));
        (void)snprintf(text, sizeof text, "法院于%s撤销该裁判的登记，本行此前登记的%s不再计算。",
                       date_in_chinese(struck->struck_on).text,
                       e->kind == EVENT_DECIDED     ? "判决日"
                       : e->kind == EVENT_EFFECTIVE ? "生效日"
                                                    : "送达日");
        if (!rests_on(struck, e->on, r.received_ms)) continue;
        if (reported_appeal_overrules(h, a, e, struck->struck_on, text)) e->kind = EVENT_UNKNOWN;
        break;
    }
    return GZ_OK;
}

enum gz_err void_entries_mark_events(struct db *db, const struct reported_appeals *appeals,
                                     struct loan_history *h)
{
    POOL_EACH(a, *appeals)
        POOL_EACH(e, h->events)
            if (e->record != NULL && bytes_equal_c_string(e->suit, a->suit))
                TRY(mark_event(db, a, e, h));
    return GZ_OK;
}

/* The digest also finds a part that was accepted before the bank heard of the strike. */
static bool is_void_part(const struct void_papers *papers, const struct judgment_entry *e)
{
    POOL_EACH(struck, *papers)
        if ((struck->is_settlement
                 ? e->part->document_kind == DECIDED_BY_SETTLEMENT
                 : struck->is_of_appeal == (e->instance == DECIDED_IN_SECOND_INSTANCE)) &&
            rests_on(struck, e->on, time_to_ms(e->entered.at)))
            return true;
    return papers->part_digests.n > 0 &&
           identifier_list_contains(papers->part_digests, bytes_str(e->court_file_digest));
}

/* Older releases had an upheld judgment's orders typed again, so a result that is only read from
 * their text contradicts nothing. */
static bool changes_upheld_orders(const struct loan_history *h, const struct suit_in_history *suit,
                                  const struct judgment_entry *e)
{
    return suit->course.appeal_result == RESULT_UPHELD &&
           e->instance == DECIDED_IN_SECOND_INSTANCE && e->court_file_digest[0] == 0 &&
           strcmp(e->entered.reason, JUDGMENT_UPHELD_REASON) != 0 &&
           (suit->course.is_result_asked ||
            suit_last_event_of_kinds(h, suit->reference, ON(APPEAL_DECIDED)) != NULL);
}

enum gz_err void_entries_load_judgments(const struct loan_facts       *f,
                                        const struct reported_appeals *appeals,
                                        struct loan_history           *h)
{
    DEFER(pool_fini) struct memory_pool scratch = {0};
    POOL_EACH(suit, h->suits) {
        const bool is_decided = suit_has_known_decision(h, suit->reference);
        if (!is_decided && !confirmed_balance_counts_without_decision(h, suit)) continue;
        json_t *entries = judgment_entries_of_suit(f, suit->reference);
        if (!is_decided && json_array_size(entries) == 0) {
            json_decref(entries);
            continue;
        }
        struct void_papers papers = {0};
        suit->judgment_json = json_pack("{s:o}", "entries", entries);
        if (suit->judgment_json == NULL) return GZ_MEMORY;
        POOL_EACH(a, *appeals)
            if (strcmp(a->suit, suit->reference) == 0) papers = a->void_papers;
        if (papers.n == 0 && suit->course.appeal_result == RESULT_ABSENT) continue;
        JSON_EACH(stored, entries) {
            const struct judgment_entry e = judgment_entry_decode(stored, &scratch);
            if (judgment_entry_is_in_force(&e, ENTRY_IS_OPERATIVE_PART) &&
                (is_void_part(&papers, &e) || changes_upheld_orders(h, suit, &e)))
                TRY(json_put(stored, "state", json_string("replaced")));
        }
    }
    return pool_check_for_failed_allocation(&scratch);
}
