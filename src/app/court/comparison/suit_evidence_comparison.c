#include "app/court/comparison/suit_evidence_comparison.h"

#include <stdio.h>
#include <stdlib.h>

#include "app/court/evidence/verify_filed_evidence.h"
#include "app/court/filing_json_helpers.h"
#include "app/court/filing/filing_review_checklist.h"
#include "app/court/filing/merge_later_filings.h"
#include "app/court/filing_status.h"
#include "app/outage.h"
#include "base/folded_number.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_text.h"
#include "host/json_type_conversions.h"
#include "store/court/loan_evidence_batches_held_by_court.h"
#include "store/court/suit_evidence_comparison.h"
#include "vault/object_store.h"

enum { MESSAGE_SIZE = 256, NUMBER_MAX = 255 };

bool docket_entry_affects_evidence_comparison(const json_t *entry)
{
    static const char *const codes[] = {"received",  "supplement", "verified",
                                        "corrected", "records",    "evidence",
                                        "amendment", "joined",     "dropped"};
    for (size_t k = 0; k < COUNT_OF(codes); k++)
        if (json_member_is(entry, "code", codes[k])) return true;
    return json_member_is(entry, "result", "amendment"); /* a ruling on an amendment */
}

/* Counts the docket entries that can change the result of comparing the complaint with its
 * evidence. A stored result is outdated if this count has changed. */
int64_t count_entries_affecting_comparison(const json_t *status)
{
    int64_t n = 0;
    JSON_EACH(entry, json_object_get(status, "docket"))
        n += docket_entry_affects_evidence_comparison(entry);
    return n;
}

/* --- storing the comparison with the evidence for use in lists -------------------------------- */

static enum gz_err append_loan_number_hash(const struct court *c, struct bytes number,
                                           struct buf *hashes)
{
    uint8_t folded[NUMBER_MAX + 1] = {'c'}, hash[HASH_SIZE];
    size_t  n = 1;
    if (number.n == 0 || number.n > NUMBER_MAX) return GZ_OK;
    for (size_t i = 0; i < number.n; i++)
        folded[n++] = number.p[i] >= 'a' && number.p[i] <= 'z' ? (uint8_t)(number.p[i] - 'a' + 'A')
                                                               : number.p[i];
    vault_keyed_hash(c->records->identity, "suit", (struct bytes){folded, n}, hash);
    return buf_add(hashes, BYTES_OF(hash));
}

/* The bank takes numbers that differ only in width and punctuation for one loan, so the folded
 * number is hashed too. Suits that an earlier release compared have only the first hash. */
static enum gz_err append_loan_number_hashes(const struct court *c, struct bytes number,
                                             struct buf *hashes)
{
    DEFER(buf_fini) struct buf folded = {0};
    TRY(append_loan_number_hash(c, number, hashes));
    TRY(folded_number_add(number, &folded));
    if (bytes_eq(buf_bytes(&folded), number)) return GZ_OK;
    return append_loan_number_hash(c, buf_bytes(&folded), hashes);
}

/* Only contracts' numbers count. Some banks number the notes within each contract, so a note's
 * number alone does not identify a loan. */
static enum gz_err hash_loan_numbers(const struct court                           *c,
                                     const struct bank_records_proved_by_evidence *p,
                                     struct buf                                   *hashes)
{
    for (size_t i = 0; i < p->rows.records_n; i++) {
        const struct voucher_record *r = &p->records[i];
        if (!proved_record_is_current_and_of_kind(p, r, "loan.contract") &&
            !proved_record_is_current_and_of_kind(p, r, "loan.drawdown"))
            continue;
        TRY(append_loan_number_hashes(c, proved_record_field(p, r, "contract_no"), hashes));
    }
    return GZ_OK;
}

/* Writes, as JSON, the comparisons with the evidence that need a clerk's attention. The compared
 * names and numbers are left out, because the result is stored unencrypted. */
static enum gz_err write_flagged_checks(const json_t *checks, struct buf *out)
{
    DEFER(json_unref) json_t *open = json_array();
    JSON_EACH(c, checks)
        if (evidence_comparison_needs_attention(c))
            (void)json_array_append_new(
                open,
                json_pack("{s:s, s:s, s:s, s:s}", "what", json_member_str(c, "what"), "tone",
                          json_member_str(c, "tone"), "at", json_member_str(c, "at"), "says",
                          json_member_is(c, "result", "differs") ? "与证据不符" : "需人工审查"));
    return json_add_text(open, out);
}

enum gz_err suit_comparison_store(struct db *db, int64_t suit_id, const json_t *status,
                                  const struct suit_evidence_comparison_result *s)
{
    DEFER(buf_fini) struct buf open = {0};
    TRY(write_flagged_checks(s->outcome.checks, &open));
    /* If the evidence alone shows such a repayment, both sides must learn of it too. */
    if (repayment_review_has_uncounted(&s->outcome.repayment_review))
        TRY(loan_evidence_watch(db, suit_id));
    const struct suit_evidence_comparison_row now = {
        suit_id, count_entries_affecting_comparison(status), buf_bytes(&open)};
    return suit_evidence_comparison_store(db, &now, buf_bytes(&s->loan_number_hashes));
}

/* Stores the result of comparing the complaint with its evidence, for display in lists. Does not
 * overwrite a newer result. The commit does not wait for a disk sync, since the result can be
 * recomputed. GZ_BUSY: some evidence is not verified yet, so nothing is stored. */
static enum gz_err store_evidence_comparison_for_lists(
    const struct decoded_suit *c, const struct suit_evidence_comparison_result *s)
{
    DEFER(db_rollback) struct db            *begun = NULL;
    DEFER(buf_fini) struct buf               open = {0}, kept = {0};
    DEFER(filing_row_fini) struct filing_row now = {0};
    struct db                               *db = c->desk->db;
    const json_t                            *read = c->status.stored;
    if (s->has_unverified_evidence) return GZ_BUSY;
    TRY(write_flagged_checks(s->outcome.checks, &open));
    if (suit_evidence_get_discrepancies(db, c->suit->id, count_entries_affecting_comparison(read),
                                        &kept) == GZ_OK &&
        bytes_eq(buf_bytes(&kept), buf_bytes(&open)))
        return GZ_OK;
    TRY(db_begin_early(db));
    begun = db;
    TRY(filing_row_get_by_id(db, c->suit->id, &now));
    DEFER(json_unref) json_t *status = filing_status_load(&now);
    const json_t             *records = json_object_get(status, "records");
    if (records != NULL && !json_equal(records, json_object_get(read, "records"))) return GZ_OK;
    TRY(suit_comparison_store(db, c->suit->id, read, s));
    begun = NULL;
    return db_commit(db);
}

/* --- searching for duplicate suits ------------------------------------------------------------ */

static enum gz_err add_result_of_duplicate_suit_search(json_t *checks, const char *result,
                                                       const char *tone, const char *message)
{
    const bool matches = strcmp(result, "matches") == 0;
    json_t    *check =
        json_pack("{s:s, s:s, s:s, s:s, s:s*, s:s}", "what", "重复起诉", "result", result, "tone",
                  tone, "says", message, "with", matches ? message : NULL, "at", "/subject");
    return json_append(checks, check);
}

/* Reports a duplicate suit, filed before or after this one (LAW
 * 最高人民法院关于适用民事诉讼法的解释#247). The program cannot compare the two suits' claims, so
 * if the filer has explained the earlier suit, the clerk decides. The reference of another court's
 * suit is not shown. GZ_MISSING: there is no duplicate. */
static enum gz_err check_earlier_or_later_duplicate_suit(const struct court_staff_context *d,
                                                         const struct suit_to_compare     *s,
                                                         enum duplicate_search_direction direction,
                                                         json_t                         *checks)
{
    struct duplicate_suit twin;
    char                  message[MESSAGE_SIZE];
    TRY(find_duplicate_suit_for_same_loan(d->db, s->row->id, direction, &twin));
    const bool is_same_court = strcmp(twin.court, s->row->court) == 0;
    (void)snprintf(message, sizeof message, "%s有一案，当事人及证据所载合同均相同：%s%s",
                   direction == DUPLICATE_EARLIER ? "此前已" : "此后另",
                   is_same_court ? "" : "在法院 ", is_same_court ? twin.reference : twin.court);
    return direction == DUPLICATE_EARLIER && json_member_str(s->filing_json, "earlier_suit")[0] == 0
               ? add_result_of_duplicate_suit_search(checks, "differs", "bad", message)
               : add_result_of_duplicate_suit_search(checks, "unchecked", "wait", message);
}

static enum gz_err check_duplicate_suits(const struct court_staff_context *d,
                                         const struct suit_to_compare *s, json_t *checks)
{
    enum why_duplicate_suit_check_is_inconclusive doubt;
    enum gz_err e = check_earlier_or_later_duplicate_suit(d, s, DUPLICATE_EARLIER, checks);
    if (e == GZ_MISSING) e = check_earlier_or_later_duplicate_suit(d, s, DUPLICATE_LATER, checks);
    if (e != GZ_MISSING) return e;
    if (json_member_str(s->filing_json, "earlier_suit")[0] != 0)
        return GZ_OK; /* the filer himself names an earlier suit, so reporting "no duplicate found"
                         would mislead */
    TRY(explain_inconclusive_duplicate_suit_check(d->db, s->row->id, &doubt));
    if (doubt == DUPLICATE_DOUBT_NONE)
        return add_result_of_duplicate_suit_search(checks, "matches", "ok", "全省平台未发现");
    return add_result_of_duplicate_suit_search(
        checks, "unchecked", "wait",
        doubt == DUPLICATE_DOUBT_THIS_SUIT
            ? "未读取到证据中的合同编号或当事人证件号码，未核对"
            : "相同当事人另有一案，无法从其证据判断是否为同一份合同");
}

void suit_comparison_fini(struct suit_evidence_comparison_result *s)
{
    json_decref(s->evidence);
    buf_fini(&s->loan_number_hashes);
    complaint_comparison_outcome_fini(&s->outcome);
}

static enum gz_err compare_with_loan_records(
    const struct decoded_suit *c, const struct sued_loan_records_and_completeness *records,
    struct suit_evidence_comparison_result *out)
{
    DEFER(proved_records_fini) struct bank_records_proved_by_evidence proved = {0};
    DEFER(json_unref) json_t *line = filing_without_dropped_parties(c->filing.stored);
    const struct court       *court = c->desk->court;
    if (line == NULL) return GZ_MEMORY;
    TRY(filed_evidence_verify(c->desk, c->suit, &c->filing, &out->evidence));
    out->has_unverified_evidence =
        find_json_row_by_field(out->evidence, "result", "pending") != NULL;
    TRY(proved_records_from_evidence(out->evidence, &proved));
    TRY(hash_loan_numbers(court, &proved, &out->loan_number_hashes));
    return comparison_run_all_checks(
        &(struct complaint_comparison_input){line, &proved, records, court->recalculate},
        &out->outcome);
}

enum gz_err suit_comparison_compute(const struct decoded_suit              *c,
                                    struct suit_evidence_comparison_result *out)
{
    DEFER(loan_records_fini) struct sued_loan_records_and_completeness held = {0};
    TRY(loan_records_read(c->desk, c->suit, &c->filing, &held));
    return compare_with_loan_records(c, &held, out);
}

/* A failure to store the comparison is ignored, so that the clerk can open the suit even if the
 * disk is full. The search for duplicate suits is then skipped. */
enum gz_err suit_comparison_compute_and_store(const struct decoded_suit              *c,
                                              struct suit_evidence_comparison_result *out)
{
    const struct suit_to_compare suit = {c->suit, c->status.stored, c->filing.stored};
    TRY(suit_comparison_compute(c, out));
    if (store_evidence_comparison_for_lists(c, out) != GZ_OK) return GZ_OK;
    return check_duplicate_suits(c->desk, &suit, out->outcome.checks);
}

enum gz_err suit_compute_repayment_review(const struct decoded_suit *c,
                                          struct repayment_review   *out)
{
    DEFER(loan_records_fini) struct sued_loan_records_and_completeness held = {0};
    DEFER(suit_comparison_fini) struct suit_evidence_comparison_result s = {0};
    TRY(loan_records_read(c->desk, c->suit, &c->filing, &held));
    if (held.stored == NULL) return GZ_OK;
    TRY(compare_with_loan_records(c, &held, &s));
    *out = s.outcome.repayment_review;
    s.outcome.repayment_review.pool = (struct memory_pool){0};
    return GZ_OK;
}

enum gz_err suit_repayment_review_json(const struct decoded_suit *c, json_t **out)
{
    DEFER(repayment_review_fini) struct repayment_review review = {0};
    TRY(suit_compute_repayment_review(c, &review));
    return json_assign_or_fail_if_null(out, repayment_review_json(&review));
}

enum gz_err suit_comparison_read_cached(const struct court_staff_context *d,
                                        const struct suit_to_compare *s, json_t **out)
{
    DEFER(buf_fini) struct buf text = {0};

    enum gz_err e = suit_evidence_get_discrepancies(
        d->db, s->row->id, count_entries_affecting_comparison(s->status), &text);
    *out = NULL;
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    *out = json_parse(buf_bytes(&text));
    if (!json_is_array(*out)) return GZ_CORRUPT;
    e = check_earlier_or_later_duplicate_suit(d, s, DUPLICATE_EARLIER, *out);
    return e == GZ_MISSING ? GZ_OK : e;
}

static enum gz_err compare_suit_with_evidence_if_changed(const struct court_staff_context *d,
                                                         const struct filing_row          *f)
{
    DEFER(json_unref) json_t                    *status = filing_status_load(f);
    DEFER(decoded_suit_fini) struct decoded_suit c = {0};
    DEFER(suit_comparison_fini) struct suit_evidence_comparison_result s = {0};
    DEFER(buf_fini) struct buf                                         kept = {0};
    const enum gz_err e = suit_evidence_get_discrepancies(
        d->db, f->id, count_entries_affecting_comparison(status), &kept);
    if (e != GZ_MISSING) return e;
    TRY(decoded_suit_init(&c, d, f));
    return suit_comparison_compute_and_store(&c, &s);
}

/* A suit whose comparison fails is skipped, and the list shows it as not compared. */
enum gz_err compare_next_changed_suit_to_evidence(const struct court *c, struct db *db,
                                                  uint64_t *change_position)
{
    DEFER(filing_row_fini) struct filing_row f = {0};
    const struct court_staff_context         d = {.court = c, .db = db, .now = clock_now()};
    int64_t                                  id = 0;
    uint64_t                                 next = *change_position;
    TRY(next_changed_suit_id(db, &next, &id));
    enum gz_err e = filing_row_get_by_id(db, id, &f);
    if (e == GZ_OK) e = compare_suit_with_evidence_if_changed(&d, &f);
    if (outage_explains(e) || outage_is_on() || object_store_trouble() != NULL) return GZ_BUSY;
    *change_position = next;
    if (e != GZ_OK)
        log_line(LOG_ERROR, "court", "a suit was not compared with its evidence filing=%lld: %s",
                 (long long)id, err_name(e));
    return GZ_OK;
}
