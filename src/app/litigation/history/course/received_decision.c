#include "app/litigation/history/course/received_decision.h"

#include <stdlib.h>
#include <string.h>

#include "app/litigation/history/course/suit_decision.h"
#include "app/litigation/history/course/suit_progress.h"

static const struct entry_with_paper entries_with_paper[] = {
    {EVENT_DECIDED, DECIDED_IN_FIRST_INSTANCE, DECIDED_BY_JUDGMENT, RESULT_JUDGMENT},
    {EVENT_DECISION_SERVED, DECIDED_IN_FIRST_INSTANCE, DECIDED_BY_JUDGMENT, RESULT_JUDGMENT},
    {EVENT_SETTLEMENT_SERVED, DECIDED_IN_UNKNOWN_INSTANCE, DECIDED_BY_SETTLEMENT, RESULT_MEDIATION},
    {EVENT_FINAL_SERVED, DECIDED_IN_SECOND_INSTANCE, DECIDED_BY_UNKNOWN, RESULT_ABSENT}};

const struct entry_with_paper *find_entry_with_paper(enum loan_event_kind event)
{
    for (size_t i = 0; i < COUNT_OF(entries_with_paper); i++)
        if (entries_with_paper[i].event == event) return &entries_with_paper[i];
    return NULL;
}

bool received_decision_comes_with(enum loan_event_kind event)
{
    return find_entry_with_paper(event) != NULL;
}

/* --- listing the papers ----------------------------------------------------------------------- */

enum deciding_court_instance received_decision_instance(const struct decision_shelf *shelf)
{
    const struct suit_decision_summary j = suit_summarise_decision(shelf->history, shelf->suit);
    return j.is_decided_on_appeal && j.appeal_result != RESULT_UPHELD ? DECIDED_IN_SECOND_INSTANCE
                                                                      : DECIDED_IN_FIRST_INSTANCE;
}

/* A scan from before a remand, or before the standing judgment, shows a decision that is void. */
static bool is_scan_of_current_trial(const struct decision_shelf    *shelf,
                                     const struct received_decision *scan)
{
    const struct suit_in_history *suit =
        loan_history_suit_by_reference(shelf->history, shelf->suit);
    const struct loan_event *decided =
        suit_last_event_of_kinds(shelf->history, shelf->suit, ON(DECIDED));
    const int32_t day = days_since_1970_or_zero(scan->on);
    return day >= loan_event_days_since_1970(decided) &&
           day >= days_since_1970_or_zero(suit->course.remanded_on);
}

static bool shows_decision(const struct decision_shelf    *shelf,
                           const struct received_decision *paper,
                           enum deciding_court_instance    instance)
{
    const enum decision_document_kind kind =
        suit_summarise_decision(shelf->history, shelf->suit).document_kind;
    if (paper->instance != DECIDED_IN_UNKNOWN_INSTANCE && paper->instance != instance) return false;
    if (paper->filing_id != 0) return true;
    if (paper->kind != DECIDED_BY_UNKNOWN && kind != DECIDED_BY_UNKNOWN && paper->kind != kind)
        return false;
    return is_scan_of_current_trial(shelf, paper);
}

/* Evidence numbers ascend with time. */
static int compare_by_authority(const void *left, const void *right)
{
    const struct received_decision *a = left, *b = right;
    if (a->filing_id != b->filing_id) return a->filing_id != 0 ? -1 : 1;
    return strcmp(b->key, a->key);
}

struct received_decisions received_decision_list(const struct decision_shelf *shelf,
                                                 enum deciding_court_instance instance,
                                                 struct memory_pool          *pool)
{
    const struct suit_in_history *suit =
        loan_history_suit_by_reference(shelf->history, shelf->suit);
    struct received_decisions list = {0};
    if (suit->built->papers != NULL)
        POOL_EACH(paper, *suit->built->papers)
            if (shows_decision(shelf, paper, instance)) POOL_APPEND(pool, list, paper);
    POOL_EACH(e, suit->entries) {
        const bool is_of_orders = e->kind == ENTRY_IS_OPERATIVE_PART || e->kind == ENTRY_IS_PAPER;
        const struct received_decision scan = {e->record, 0, e->on, e->instance, e->paper_kind};
        if (is_of_orders && e->has_scan && !e->is_revoked && shows_decision(shelf, &scan, instance))
            POOL_APPEND(pool, list, &scan);
    }
    if (list.n > 1) qsort(list.all, list.n, sizeof *list.all, compare_by_authority);
    return list;
}

/* --- reading a stored paper ------------------------------------------------------------------- */

enum gz_err received_decision_read(const struct decision_shelf    *shelf,
                                   const struct received_decision *stored,
                                   enum scan_treatment scans, struct decision_paper *out)
{
    const struct stored_paper paper = {shelf->suit, stored->key, stored->filing_id};
    return shelf->reader.read(&shelf->reader, &paper, scans, out);
}

/* Gives the text of the first copy that has one. It stays empty if there is none. */
static enum gz_err read_any_copy(const struct decision_shelf *shelf,
                                 struct received_decisions copies, enum scan_treatment scans,
                                 struct decision_paper *out)
{
    POOL_EACH(copy, copies) {
        if (out->text.n > 0 || copy->key[0] == 0) continue;
        const enum gz_err e = received_decision_read(shelf, copy, scans, out);
        if (e != GZ_MISSING) TRY(e);
    }
    return GZ_OK;
}

static struct bytes keep_text(const struct decision_paper *paper, struct memory_pool *pool,
                              struct standing_papers *papers)
{
    papers->is_recognised |= paper->is_recognised;
    return bytes_str(pool_copy_string(pool, buf_bytes(&paper->text)));
}

enum gz_err received_decision_gather(const struct decision_shelf *shelf, enum scan_treatment scans,
                                     struct memory_pool *pool, struct standing_papers *out)
{
    const struct loan_history         *h = shelf->history;
    const struct suit_in_history      *suit = loan_history_suit_by_reference(h, shelf->suit);
    const struct suit_decision_summary j = suit_summarise_decision(h, shelf->suit);
    out->is_changed = j.appeal_result == RESULT_CHANGED;
    if (out->is_changed) {
        DEFER(decision_paper_fini) struct decision_paper first = {0};
        TRY(read_any_copy(shelf, received_decision_list(shelf, DECIDED_IN_FIRST_INSTANCE, pool),
                          scans, &first));
        out->first = keep_text(&first, pool, out);
        POOL_EACH(e, suit->entries)
            if (judgment_entry_is_in_force(e, ENTRY_IS_OPERATIVE_PART) &&
                e->instance == DECIDED_IN_FIRST_INSTANCE)
                out->first_sums = e->part->sums;
    }
    POOL_EACH(ruling, suit->course.corrections) {
        DEFER(decision_paper_fini) struct decision_paper paper = {0};
        const int64_t filing_id = suit->built->papers == NULL ? 0 : suit->built->papers->filing_id;
        struct received_decision copies[] = {{ruling->pdf_hash, .filing_id = filing_id},
                                             {.key = ruling->record}};
        if (!standing_papers_need_ruling(out, ruling->on, j.orders_on)) continue;
        TRY(read_any_copy(shelf, (struct received_decisions){copies, .n = COUNT_OF(copies)}, scans,
                          &paper));
        const struct bytes text = keep_text(&paper, pool, out);
        POOL_APPEND(pool, out->rulings, &text);
    }
    return pool_check_for_failed_allocation(pool);
}
