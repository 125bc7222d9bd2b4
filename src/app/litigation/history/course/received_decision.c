#include "app/litigation/history/course/received_decision.h"

#include <stdlib.h>

#include "app/litigation/history/course/suit_decision.h"
#include "app/litigation/history/course/suit_progress.h"
#include "app/litigation/suit/filing_encryption.h"
#include "app/litigation/suit/suit_as_filed.h"
#include "app/loan/verify_evidence.h"
#include "base/content_type.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "base/words.h"
#include "document/recognition/poppler_pdf_tools.h"
#include "store/litigation/court_document.h"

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
    if (suit->papers != NULL)
        POOL_EACH(paper, *suit->papers)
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

static enum gz_err read_court_pdf(const struct decision_shelf    *shelf,
                                  const struct received_decision *stored, struct buf *out)
{
    DEFER(court_document_fini) struct court_document document = {0};
    DEFER(suit_fini) struct suit                     row = {0};
    DEFER(suit_filings_fini) struct suit_filings     filings = {0};
    struct hash                                      sm3;
    if (text_from_hex(bytes_str(stored->key), sm3.b, sizeof sm3.b) != GZ_OK) return GZ_MISSING;
    TRY(court_document_get(shelf->db, stored->filing_id, sm3, &document));
    TRY(suit_get(shelf->db, bytes_str(shelf->suit), &row));
    TRY(suit_filings_load_without_statuses(shelf->db, row.id, &filings));
    return filing_attachment_decrypt(shelf->bank, shelf->db,
                                     (struct filing_attachment){&filings.first_instance->row, sm3},
                                     buf_bytes(&document.encrypted_content), out);
}

static enum gz_err read_text_layer(struct bytes file, struct decision_paper *out)
{
    return content_is_pdf(file) ? pdf_tool_extract_plain_text(file, &out->text) : GZ_OK;
}

enum gz_err received_decision_read(const struct decision_shelf    *shelf,
                                   const struct received_decision *stored,
                                   enum scan_treatment scans, struct decision_paper *out)
{
    DEFER(wiped_buf_fini) struct buf file = {0}, why = {0};

    const struct bytes key = bytes_str(stored->key);
    enum gz_err        e = stored->filing_id != 0
                               ? read_court_pdf(shelf, stored, &file)
                               : evidence_read_first_file(shelf->bank, shelf->db, key, &file);
    if (e == GZ_OK)
        e = scans == SCANS_ARE_RECOGNISED ? decision_paper_read(buf_bytes(&file), out, &why)
                                          : read_text_layer(buf_bytes(&file), out);
    if (e == GZ_OK || e == GZ_MISSING || e == GZ_MEMORY) return e;
    out->text.n = 0;
    return e == GZ_BUSY || e == GZ_IO ? GZ_BUSY : GZ_OK;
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
        const int64_t            filing_id = suit->papers == NULL ? 0 : suit->papers->filing_id;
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

/* --- checking an uploaded paper --------------------------------------------------------------- */

enum gz_err received_decision_check(const struct decision_shelf *shelf, struct expected_paper step,
                                    struct decision_paper *paper, struct buf *why)
{
    DEFER(pool_fini) struct memory_pool            pool = {0};
    DEFER(suit_fini) struct suit                   row = {0};
    DEFER(suit_as_filed_fini) struct suit_as_filed on_file = {0};
    DEFER(loaded_suit_fini) struct loaded_suit     loaded =
        loaded_suit_init(shelf->bank, shelf->db, &row);
    const struct suit_in_history *suit =
        loan_history_suit_by_reference(shelf->history, shelf->suit);
    struct {
        const char **all;
        size_t       n;
    } names = {0};
    enum gz_err e = suit_get(shelf->db, bytes_str(shelf->suit), &row);
    if (e == GZ_OK) e = suit_as_filed_read(&loaded, &on_file);
    if (e != GZ_MISSING) TRY(e);
    POOL_EACH(party, shelf->history->parties) POOL_APPEND(&pool, names, &party->name);
    TRY(pool_check_for_failed_allocation(&pool));
    step.case_number = suit->case_number;
    step.appeal_number = suit->course.appeal_number;
    step.docket = e == GZ_OK ? &on_file.status.progress.docket : NULL;
    step.defendants = names.all;
    step.defendants_n = names.n;
    return decision_paper_check(paper, &step, why);
}

static bool is_proof_of_service(const struct judgment_heading *head)
{
    return head->title == TITLE_OTHER &&
           (head->other_title[0] == 0 ||
            words_any_in(bytes_str(head->other_title),
                         WORDS("送达", "回证", "公告", "证明", "笔录")));
}

enum gz_err received_decision_check_proof(const struct decision_shelf *shelf,
                                          enum loan_event_kind event, struct bytes proof,
                                          const char *reason, struct buf *why)
{
    DEFER(decision_paper_fini) struct decision_paper paper = {0};
    const struct entry_with_paper                   *row = find_entry_with_paper(event);
    if (row == NULL || proof.n == 0) return GZ_OK;
    TRY(decision_paper_read(proof, &paper, why));
    if (is_proof_of_service(&paper.heading)) return GZ_OK;
    const bool may_be_of_appeal = row->instance == DECIDED_IN_SECOND_INSTANCE ||
                                  (row->instance == DECIDED_IN_UNKNOWN_INSTANCE &&
                                   suit_judgment_is_appealed(shelf->history, shelf->suit));
    const struct expected_paper step = {may_be_of_appeal ? DOCKET_APPEAL_DECISION : DOCKET_DECISION,
                                        row->title, .reason = reason};
    return received_decision_check(shelf, step, &paper, why);
}
